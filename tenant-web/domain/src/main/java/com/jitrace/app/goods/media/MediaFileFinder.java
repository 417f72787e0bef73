package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Finds the uploaded documents and videos of an organisation. */
@ApplicationScoped
public class MediaFileFinder {
    /** Most files in a list. */
    private static final int LISTED_MAX = 1_000;

    private final Databases databases;
    private final Clock clock;
    private final MediaFileQueries mediaFileQueries;
    private final MediaStorageUsageRepository mediaStorageUsageRepository;
    private final StoredFileRepository storedFileRepository;

    @Inject
    MediaFileFinder(
            Databases databases,
            Clock clock,
            MediaFileQueries mediaFileQueries,
            MediaStorageUsageRepository mediaStorageUsageRepository,
            StoredFileRepository storedFileRepository) {
        this.databases = databases;
        this.clock = clock;
        this.mediaFileQueries = mediaFileQueries;
        this.mediaStorageUsageRepository = mediaStorageUsageRepository;
        this.storedFileRepository = storedFileRepository;
    }

    /** The documents and videos of an organisation, newest first. Attached pictures would push them out of the list. */
    public List<MediaFile> all(OrganisationId organisation) {
        return databases.inTransaction(organisation, () -> mediaFileQueries.documents(LISTED_MAX));
    }

    /** Space that the files of an organisation take, in bytes. */
    public long bytes(OrganisationId organisation) {
        return databases.inTransaction(organisation, mediaStorageUsageRepository::usedBytes);
    }

    public Optional<MediaFile> find(OrganisationId organisation, String hash) {
        return databases.inTransaction(organisation, () -> mediaFileQueries.find(hash));
    }

    /** A file that everyone may read, because a saved version of a product refers to it. */
    public Optional<MediaFile> published(OrganisationId organisation, String hash) {
        return find(organisation, hash).filter(MediaFile::isPublic);
    }

    /** Makes the file public; call it in the transaction that saves the product data referring to it. */
    public void name(String hash) {
        mediaFileQueries.find(hash).ifPresent(file -> file.name(clock.millis()));
    }

    /** Keeps the file for users of the organisation; call it in the transaction that saves what refers to it. */
    public void keep(String hash) {
        mediaFileQueries.find(hash).ifPresent(file -> file.keep(clock.millis()));
    }

    /** The content of a file. Each part is read in a transaction of its own, so that a slow client does not keep one open. */
    public MediaContent content(OrganisationId organisation, MediaFile file) {
        return new MediaContent(
                file.bytes(),
                part -> databases.inTransaction(
                        organisation,
                        () -> storedFileRepository
                                .readPart(file.hash(), part)
                                .orElseThrow(() -> new IllegalStateException(
                                        "part " + part + " of a file is missing: " + file.hash()))));
    }
}
