package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.persistence.RowLocks;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code media_space} in the open database. */
@Dependent
class MediaStorageUsageRepository {

    private final Session session;

    @Inject
    MediaStorageUsageRepository(Session session) {
        this.session = session;
    }

    MediaStorageUsage lock() {
        return RowLocks.lock(session, MediaStorageUsage.class, MediaStorageUsage.ROW)
                .orElseThrow();
    }

    long usedBytes() {
        return Optional.ofNullable(session.find(MediaStorageUsage.class, MediaStorageUsage.ROW))
                .map(MediaStorageUsage::bytes)
                .orElse(0L);
    }
}
