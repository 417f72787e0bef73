package com.jitrace.app.consumer.pagefact;

import com.jitrace.app.extension.EnabledPacks;
import com.jitrace.app.goods.media.MediaCleanupRepository;
import com.jitrace.app.goods.media.MediaFile;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Gives anybody who knows its hash a file that an item's page shows now. The address has no code, so it is of no use for guessing one. */
@ApplicationScoped
public class PageFileService {
    private final Databases databases;
    private final EnabledPacks packs;
    private final PageFactQueries pageFactQueries;
    private final MediaCleanupRepository mediaCleanupRepository;

    @Inject
    PageFileService(
            Databases databases,
            EnabledPacks packs,
            PageFactQueries pageFactQueries,
            MediaCleanupRepository mediaCleanupRepository) {
        this.databases = databases;
        this.packs = packs;
        this.pageFactQueries = pageFactQueries;
        this.mediaCleanupRepository = mediaCleanupRepository;
    }

    public Optional<MediaFile> find(OrganisationId brand, String ref, int index, String hash) {
        return databases.readOnly(
                brand,
                () -> pageFactQueries.of(packs.of().own(), ref, index).stream()
                        .filter(fact -> fact.file().isPresent() && fact.value().equals(hash))
                        .findFirst()
                        .map(fact ->
                                mediaCleanupRepository.findAll(List.of(hash)).get(hash)));
    }
}
