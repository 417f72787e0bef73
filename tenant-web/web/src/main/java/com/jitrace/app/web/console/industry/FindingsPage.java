package com.jitrace.app.web.console.industry;

import com.jitrace.app.insight.industry.ListingFindings;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lists what industry packs have found in the brand's steps. */
@Named
@RequestScoped
public class FindingsPage {
    private @Nullable ListPage<ListingFindings.StoredFinding> page;

    private final ListingFindings findings;
    private final Here here;

    @Inject
    FindingsPage(ListingFindings findings, Here here) {
        this.findings = findings;
        this.here = here;
    }

    public ListPage<ListingFindings.StoredFinding> page() {
        if (page == null) {
            page = ListPage.of(findings.count(), here.pageNumber(), offset -> findings.list(offset, ListPage.ROWS_MAX));
        }
        return page;
    }
}
