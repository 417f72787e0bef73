package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.persistence.RowLocks;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code media_space} in the open database. */
@Dependent
class MediaSpaceRepository {

    private final Session session;

    @Inject
    MediaSpaceRepository(Session session) {
        this.session = session;
    }

    Optional<MediaSpace> lock(int id) {
        return RowLocks.lock(session, MediaSpace.class, id);
    }

    void flush() {
        session.flush();
    }

    Optional<MediaSpace> find(int id) {
        return Optional.ofNullable(session.find(MediaSpace.class, id));
    }
}
