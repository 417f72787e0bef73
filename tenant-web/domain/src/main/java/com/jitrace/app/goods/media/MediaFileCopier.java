package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Copies a document of parts from one organisation's database to another's. It can be repeated, and an incomplete copy is never visible. */
@ApplicationScoped
public class MediaFileCopier {
    public enum Shared {
        /** The other organisation has it. */
        THERE,
        /** The first organisation never uploaded the file and knows only its hash. */
        NOT_HERE,
        /** The other organisation has no space left. Its users see the hash, and the file can be sent again. */
        NO_SPACE
    }

    private final Databases databases;
    private final MediaFileFinder mediaFileFinder;
    private final Clock clock;
    private final MediaFileQueries mediaFileQueries;
    private final MediaFileRepository mediaFileRepository;

    @Inject
    MediaFileCopier(
            Databases databases,
            MediaFileFinder mediaFileFinder,
            Clock clock,
            MediaFileQueries mediaFileQueries,
            MediaFileRepository mediaFileRepository) {
        this.databases = databases;
        this.mediaFileFinder = mediaFileFinder;
        this.clock = clock;
        this.mediaFileQueries = mediaFileQueries;
        this.mediaFileRepository = mediaFileRepository;
    }

    /** Makes {@code to} keep the document with this SHA-256; videos are not shared. */
    public Shared share(OrganisationId from, OrganisationId to, String hash) {
        Optional<MediaFile> file =
                mediaFileFinder.find(from, hash).filter(one -> !one.kind().isVideo());
        if (file.isEmpty()) {
            return Shared.NOT_HERE;
        }
        boolean known = databases.inTransaction(to, () -> {
            mediaFileFinder.keep(hash);
            return mediaFileQueries.find(hash).isPresent();
        });
        return known || copy(file.get(), whole(from, file.get()), to) ? Shared.THERE : Shared.NO_SPACE;
    }

    /** Makes the uploader and the brand keep these documents; the result is the key of the text that says why the brand lacks one. */
    public Optional<String> handOver(OrganisationId from, OrganisationId brand, List<String> hashes) {
        for (String hash : hashes) {
            Shared shared = share(from, brand, hash);
            if (shared != Shared.THERE) {
                return Optional.of(shared == Shared.NO_SPACE ? "attachment.no-space" : "attachment.not-uploaded");
            }
            if (!from.equals(brand)) {
                share(from, from, hash);
            }
        }
        return Optional.empty();
    }

    private byte[] whole(OrganisationId from, MediaFile file) {
        ByteArrayOutputStream out = new ByteArrayOutputStream((int) file.bytes());
        try {
            mediaFileFinder.content(from, file).write(0, file.bytes() - 1, out);
        } catch (IOException e) {
            throw new UncheckedIOException("a file cannot be read: " + file.hash(), e);
        }
        return out.toByteArray();
    }

    private boolean copy(MediaFile file, byte[] content, OrganisationId to) {
        return databases.inTransaction(to, () -> {
            boolean room = mediaFileRepository.put(
                    new MediaFileRepository.Item(file.hash(), file.kind(), file.bytes(), file.addedBy()),
                    new ByteArrayInputStream(content),
                    clock.millis());
            mediaFileFinder.keep(file.hash());
            return room;
        });
    }
}
