package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.Kind;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the uploaded documents and videos of an organisation. */
@ApplicationScoped
public class ProductFiles {
    /** Most files in a list. */
    private static final int LISTED_MAX = 1_000;

    private final Databases databases;
    private final Clock clock;

    @Inject
    ProductFiles(Databases databases, Clock clock) {
        this.databases = databases;
        this.clock = clock;
    }

    /** The documents and videos of an organisation, newest first. Attached pictures would push them out of the list. */
    public List<MediaFile> all(OrganisationId organisation) {
        return databases.of(
                organisation,
                session -> session.createQuery(
                                "from MediaFile f where f.mediaType <> :picture order by f.addedAt desc, f.hash",
                                MediaFile.class)
                        .setParameter("picture", Kind.JPEG.mediaType())
                        .setMaxResults(LISTED_MAX)
                        .list());
    }

    /** Space that the files of an organisation take, in bytes. */
    public long bytes(OrganisationId organisation) {
        return databases.of(
                organisation,
                session -> Optional.ofNullable(session.find(MediaSpace.class, MediaSpace.ROW))
                        .map(MediaSpace::bytes)
                        .orElse(0L));
    }

    public Optional<MediaFile> find(OrganisationId organisation, String hash) {
        return databases.of(organisation, session -> find(session, hash));
    }

    /** A file in the session's database. */
    public Optional<MediaFile> find(Session session, String hash) {
        return Optional.ofNullable(session.find(MediaFile.class, hash));
    }

    /** Those of these files that the session's database has, by their hashes. */
    public static Map<String, MediaFile> findAll(Session session, Collection<String> hashes) {
        return session
                .findMultiple(
                        MediaFile.class,
                        hashes.stream().filter(Hash::isHex).distinct().toList())
                .stream()
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(MediaFile::hash, file -> file));
    }

    /** A file that everyone may read, because a saved version of a product refers to it. */
    public Optional<MediaFile> published(OrganisationId organisation, String hash) {
        return find(organisation, hash).filter(MediaFile::isPublic);
    }

    /** Makes the file public; call it in the transaction that saves the product data referring to it. */
    public void name(Session session, String hash) {
        find(session, hash).ifPresent(file -> file.name(clock.millis()));
    }

    /** Keeps the file for users of the organisation; call it in the transaction that saves what refers to it. */
    public void keep(Session session, String hash) {
        find(session, hash).ifPresent(file -> file.keep(clock.millis()));
    }

    /** The content of a file. Each part is read in a transaction of its own, so that a slow client does not keep one open. */
    public Content content(OrganisationId organisation, MediaFile file) {
        return new Content(
                file.bytes(),
                part -> databases.of(
                        organisation,
                        session -> Optional.ofNullable(
                                        session.find(MediaPart.class, new MediaPart.Id(file.hash(), part)))
                                .orElseThrow(() -> new IllegalStateException(
                                        "part " + part + " of a file is missing: " + file.hash()))
                                .content()));
    }
}
