package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code picture_small} and {@code picture} in the open database. */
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

    Optional<Picture> find(String id) {
        return Optional.ofNullable(session.find(Picture.class, id));
    }

    void insert(Picture picture) {
        session.persist(picture);
    }

    void insert(PictureThumbnail smallPicture) {
        session.persist(smallPicture);
    }

    Optional<PictureThumbnail> findSmallPicture(String id) {
        return Optional.ofNullable(session.find(PictureThumbnail.class, id));
    }

    public List<String> hashes() {
        return Sql.of("SELECT hash FROM picture").texts(session);
    }

    public List<byte[]> content(String hash) {
        return Sql.of("SELECT content FROM picture WHERE hash = ?", hash).list(session, row -> row.getBytes("content"));
    }
}
