package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds an organisation's files. {@link MediaFileRepository} adds and deletes them. */
@Dependent
public class MediaFileQueries {

    private final Session session;

    @Inject
    MediaFileQueries(Session session) {
        this.session = session;
    }

    /** A file in the open database. */
    public Optional<MediaFile> find(String hash) {
        return Optional.ofNullable(session.find(MediaFile.class, Sql.ascii(hash)));
    }

    /** Those of these files that the open database has, by their hashes. */
    public Map<String, MediaFile> findAll(Collection<String> hashes) {
        return session
                .findMultiple(
                        MediaFile.class,
                        hashes.stream().filter(Hash::isHex).distinct().toList())
                .stream()
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(MediaFile::hash, file -> file));
    }

    List<MediaFile> documents(int rowsMax) {
        return session.createQuery(
                        "from MediaFile f where f.mediaType <> :picture order by f.addedAt desc, f.hash",
                        MediaFile.class)
                .setParameter("picture", MediaKind.JPEG.mediaType())
                .setMaxResults(rowsMax)
                .list();
    }

    public List<String> hashes() {
        return Sql.of("SELECT hash FROM media_file").texts(session);
    }
}
