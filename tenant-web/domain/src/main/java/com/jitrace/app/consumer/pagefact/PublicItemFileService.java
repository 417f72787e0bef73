package com.jitrace.app.consumer.pagefact;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.goods.media.MediaFileQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Gives anybody who knows its hash a file that an item's page shows now. The address has no code, so it is of no use for guessing one. */
@ApplicationScoped
public class PublicItemFileService {
    private final Databases databases;
    private final EnabledPackCache enabledPackCache;
    private final PublicStepAndFileReader publicStepAndFileReader;
    private final MediaFileQueries mediaFileQueries;

    @Inject
    PublicItemFileService(
            Databases databases,
            EnabledPackCache enabledPackCache,
            PublicStepAndFileReader publicStepAndFileReader,
            MediaFileQueries mediaFileQueries) {
        this.databases = databases;
        this.enabledPackCache = enabledPackCache;
        this.publicStepAndFileReader = publicStepAndFileReader;
        this.mediaFileQueries = mediaFileQueries;
    }

    public Optional<MediaFile> find(OrganisationId brand, BatchRef ref, int index, String hash) {
        return databases.readOnly(
                brand,
                () -> publicStepAndFileReader.of(enabledPackCache.of().own(), ref, index).stream()
                        .filter(fact -> fact.file().isPresent() && fact.value().equals(hash))
                        .findFirst()
                        .map(fact -> mediaFileQueries.findAll(List.of(hash)).get(hash)));
    }
}
