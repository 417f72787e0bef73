package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;
import org.hibernate.query.SelectionQuery;

/** Stores an organisation's files, in the caller's transaction on its database. A lock lets one transaction at a time add files. */
@Dependent
class MediaFileRepository {
    /** A file that no saved record refers to is deleted after this time, when the next file is added. */
    static final Duration UNNAMED_MAX = Duration.ofDays(7);

    private static final int FORGOTTEN_AT_ONCE_MAX = 50;

    private final Session session;
    private final MediaStorageUsageRepository mediaStorageUsageRepository;
    private final StoredFileRepository storedFileRepository;

    @Inject
    MediaFileRepository(
            Session session,
            MediaStorageUsageRepository mediaStorageUsageRepository,
            StoredFileRepository storedFileRepository) {
        this.session = session;
        this.mediaStorageUsageRepository = mediaStorageUsageRepository;
        this.storedFileRepository = storedFileRepository;
    }

    /**
     * A file to add.
     *
     * @param hash SHA-256 of the content, 64 hex digits
     * @param by account that uploaded it
     */
    record Item(String hash, MediaKind kind, long bytes, String by) {}

    /** Stores the file; false when there is not enough space. The same file twice is stored once. Waits for other transactions that add files. */
    boolean put(Item item, InputStream content, long now) {
        MediaStorageUsage space = mediaStorageUsageRepository.lock();
        MediaFile known = session.find(MediaFile.class, item.hash());
        if (known != null) {
            known.takenAgain(now);
            return true;
        }
        forget(space, now);
        if (space.bytes() + item.bytes() > MediaUploadService.SPACE_BYTES_MAX) {
            return false;
        }
        session.persist(new MediaFile(item.hash(), item.kind(), item.bytes(), item.by(), now));
        session.flush();
        storedFileRepository.add(StoredFileKind.MEDIA_FILE, item.hash(), item.hash(), content);
        space.add(item.bytes());
        return true;
    }

    /** Deletes old files to which no saved record refers. */
    private void forget(MediaStorageUsage space, long now) {
        long before = now - UNNAMED_MAX.toMillis();
        SelectionQuery<MediaFile> unused = session.createQuery(
                        "from MediaFile f where f.namedAt = 0 and f.keptAt = 0 and f.addedAt < :before",
                        MediaFile.class)
                .setParameter("before", before)
                .setMaxResults(FORGOTTEN_AT_ONCE_MAX);
        // the lock keeps a transaction that is just now referring to one of the files from running in between
        RowLocks.lockAll(session, MediaFile.class, unused).forEach(file -> {
            storedFileRepository.release(StoredFileKind.MEDIA_FILE, List.of(file.hash()));
            session.remove(file);
            space.free(file.bytes());
        });
    }
}
