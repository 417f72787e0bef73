package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.FileFormatCheck;
import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.goods.media.kind.MediaRefusalReason;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Clock;
import java.util.Optional;

/** Checks uploaded documents and videos of products and parts completely, and stores them under their SHA-256 in the organisation's own database. */
@ApplicationScoped
public class MediaUploadService {
    /** Most space for the files of an organisation, in bytes. */
    public static final long SPACE_BYTES_MAX = 2L << 30;

    /** Uploads that this server reads at the same time; each needs disk space of its own size. */
    private static final int AT_ONCE_MAX = 4;

    private static final long WAIT_MILLIS_MAX = 1_000;
    static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("uploads", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    public sealed interface Taking permits Taken, NotTaken {}

    /** Stored under this SHA-256 (64 hex digits); the same file twice is stored once. */
    public record Taken(String hash, MediaKind kind, long bytes) implements Taking {}

    /**
     * Not stored.
     *
     * @param reason key of its text: a {@link MediaRefusalReason#key()}, {@value #NO_SPACE} or {@value #BUSY}
     * @param megabytesMax the limit for the text
     */
    public record NotTaken(String reason, long megabytesMax) implements Taking {}

    public static final String NO_SPACE = "file.no-space";
    public static final String BUSY = "file.busy";

    /** Why a video is not taken as a document. */
    public static final String VIDEO = "part.file-kind";

    public static final String NO_DOCUMENT = "part.file-unknown";

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final MediaFileRepository mediaFileRepository;

    @Inject
    MediaUploadService(Databases databases, CurrentUser user, Clock clock, MediaFileRepository mediaFileRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.mediaFileRepository = mediaFileRepository;
    }

    /** Reads an upload completely and stores it, if it is a complete file of a {@link MediaKind}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER})
    public Taking take(InputStream upload) {
        SignedInUser who = user.required();
        return SLOTS.tryWork(() -> examine(who, upload)).orElseGet(() -> new NotTaken(BUSY, 0));
    }

    /** The same for a PDF document or a picture, which is drawn again as a JPEG and so gets another hash. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Taking takeDocument(InputStream upload) {
        SignedInUser who = user.required();
        return SLOTS.tryWork(() -> examineDocument(who, upload)).orElseGet(() -> new NotTaken(BUSY, 0));
    }

    private Taking examine(SignedInUser who, InputStream upload) {
        try (UploadFile spooled = UploadFile.of(upload, MediaKind.BYTES_MAX)) {
            FileFormatCheck found = FileFormatCheck.of(spooled.file());
            return found instanceof FileFormatCheck.Whole whole
                    ? keep(who, spooled, whole.kind())
                    : notTaken((FileFormatCheck.Faulty) found);
        }
    }

    /** The caller has a slot. */
    Taking examineDocument(SignedInUser who, InputStream upload) {
        try (UploadFile spooled = UploadFile.of(upload, MediaKind.PDF.bytesMax())) {
            if (spooled.bytes() > MediaKind.PDF.bytesMax()) {
                return tooLarge(MediaKind.PDF);
            }
            return switch (FileFormatCheck.of(spooled.file())) {
                case FileFormatCheck.Whole(MediaKind kind) ->
                    kind.isVideo() ? new NotTaken(VIDEO, 0) : keep(who, spooled, kind);
                case FileFormatCheck.Faulty faulty ->
                    faulty.kind().isEmpty() ? keepPicture(who, spooled) : notTaken(faulty);
            };
        }
    }

    private Taking keepPicture(SignedInUser who, UploadFile spooled) {
        if (spooled.bytes() > MediaKind.JPEG.bytesMax()) {
            return tooLarge(MediaKind.JPEG);
        }
        try {
            Optional<ReencodedPicture> picture = ReencodedPicture.of(Files.readAllBytes(spooled.file()));
            if (picture.isEmpty()) {
                return new NotTaken(NO_DOCUMENT, 0);
            }
            try (UploadFile redrawn =
                    UploadFile.of(new ByteArrayInputStream(picture.get().jpeg()), MediaKind.BYTES_MAX)) {
                return keep(who, redrawn, MediaKind.JPEG);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("an upload cannot be read again", e);
        }
    }

    static NotTaken tooLarge(MediaKind kind) {
        return new NotTaken(MediaRefusalReason.TOO_LARGE.key(), kind.bytesMax() >> 20);
    }

    private static NotTaken notTaken(FileFormatCheck.Faulty found) {
        long limit = found.kind().map(MediaKind::bytesMax).orElse(MediaKind.BYTES_MAX);
        return new NotTaken(found.fault().key(), limit >> 20);
    }

    private Taking keep(SignedInUser who, UploadFile spooled, MediaKind kind) {
        return databases.inTransaction(who.organisation(), () -> {
            try (InputStream in = Files.newInputStream(spooled.file())) {
                return mediaFileRepository.put(
                                new MediaFileRepository.Item(spooled.hash(), kind, spooled.bytes(), who.accountId()),
                                in,
                                clock.millis())
                        ? new Taken(spooled.hash(), kind, spooled.bytes())
                        : new NotTaken(NO_SPACE, SPACE_BYTES_MAX >> 20);
            } catch (IOException e) {
                throw new UncheckedIOException("an upload cannot be read again", e);
            }
        });
    }
}
