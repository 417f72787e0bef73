package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code picture} in the open database. */
@Dependent
public class PictureRepository {

    private final Session session;

    @Inject
    PictureRepository(Session session) {
        this.session = session;
    }

    public boolean exists(String hash) {
        return Sql.of("SELECT hash FROM picture WHERE hash = ?", Sql.ascii(hash))
                .texts(session)
                .contains(hash);
    }

    /** Records a picture whose content is a stored file. */
    void insert(String hash, ReencodedPicture picture, String addedBy, long now) {
        Sql.of(
                        "INSERT INTO picture (hash, width, height, added_by, added_at) VALUES (?, ?, ?, ?, ?)",
                        hash,
                        picture.width(),
                        picture.height(),
                        addedBy,
                        now)
                .execute(session);
    }
}
