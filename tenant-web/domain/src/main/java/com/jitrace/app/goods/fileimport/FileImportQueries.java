package com.jitrace.app.goods.fileimport;

import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** What this package reads from the tables of others. */
@Dependent
class FileImportQueries {

    private final SiteRepository siteRepository;

    @Inject
    FileImportQueries(SiteRepository siteRepository) {
        this.siteRepository = siteRepository;
    }

    List<Site> partnerSitesWithGln() {
        Sql listed = Sql.of("closed = 0 AND copied = 0 AND gln <> '' AND party <> ''");
        return siteRepository.where(listed, Integer.MAX_VALUE);
    }
}
