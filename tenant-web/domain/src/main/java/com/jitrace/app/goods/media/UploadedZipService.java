package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Stores the documents and pictures of an uploaded ZIP file. A file that is refused stops only the rows that name it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class UploadedZipService {
    static final int FILES_MAX = 500;
    static final long BYTES_MAX = 50L << 20;
    static final long UNPACKED_BYTES_MAX = 200L << 20;

    /** Of all pictures together. Decoding takes its time for each pixel, however few bytes a picture has. */
    static final long MEGAPIXELS_MAX = 1_000;

    private static final int AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 1_000;

    /** Not those of single uploads, because a ZIP file can take minutes. */
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("ZIP files", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    /** With folders and the files that systems add. */
    private static final int ENTRIES_MAX = 4 * FILES_MAX;

    private static final Pattern ADDED_BY_SYSTEM =
            Pattern.compile("(?is)(.*/)?(__MACOSX/.*|\\._[^/]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)|.*[/]");

    public sealed interface Outcome {}

    /** @param id for {@link UploadedZip#OPTION} */
    public record Stored(String id, List<UploadedZipEntry> entries) implements Outcome {}

    public record Refused(LocalisableMessage why) implements Outcome {}

    private final Set<OrganisationId> uploading = ConcurrentHashMap.newKeySet();
    private final UnitOfWork unitOfWork;
    private final MediaUploadService mediaUploadService;
    private final UploadedZipRepository uploadedZipRepository;

    @Inject
    UploadedZipService(
            UnitOfWork unitOfWork, MediaUploadService mediaUploadService, UploadedZipRepository uploadedZipRepository) {
        this.unitOfWork = unitOfWork;
        this.mediaUploadService = mediaUploadService;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    /** Throws {@link NoFreeSlotException} while the organisation uploads another ZIP file, or too many others do. */
    public Outcome upload(InputStream upload) {
        OrganisationId sender = unitOfWork.user().organisation();
        if (!uploading.add(sender)) {
            throw new NoFreeSlotException(1, 0);
        }
        try (MemoryWorkSlots.Slot slot = SLOTS.take();
                UploadFile spooled = UploadFile.of(upload, BYTES_MAX)) {
            return spooled.bytes() > BYTES_MAX ? tooLarge() : unpack(spooled.file());
        } finally {
            uploading.remove(sender);
        }
    }

    private Outcome unpack(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            if (zip.size() > ENTRIES_MAX) {
                return tooLarge();
            }
            List<? extends ZipEntry> files = zip.stream()
                    .filter(entry -> entry.getName().length() <= UploadedZipEntry.PATH_CHARACTERS_MAX)
                    .filter(entry -> !ADDED_BY_SYSTEM.matcher(entry.getName()).matches())
                    .toList();
            if (files.isEmpty()) {
                return new Refused(LocalisableMessage.of("archive.empty"));
            } else if (files.size() > FILES_MAX
                    || files.stream().mapToDouble(ZipEntry::getSize).sum() > UNPACKED_BYTES_MAX) {
                return tooLarge();
            } else if (pixels(zip, files) > MEGAPIXELS_MAX * 1_000_000) {
                return new Refused(LocalisableMessage.of("archive.too-many-pixels", MEGAPIXELS_MAX));
            }
            List<UploadedZipEntry> entries = new ArrayList<>();
            for (ZipEntry entry : files) {
                entries.add(UploadedZipEntry.of(entry.getName(), take(zip, entry)));
            }
            String id = unitOfWork.newId();
            return unitOfWork.inTransaction(() -> {
                uploadedZipRepository.add(id, entries, unitOfWork.now());
                return new Stored(id, entries);
            });
        } catch (IOException e) {
            return new Refused(LocalisableMessage.of("archive.unreadable"));
        }
    }

    private static long pixels(ZipFile zip, List<? extends ZipEntry> files) throws IOException {
        long pixels = 0;
        for (ZipEntry entry : files) {
            if (entry.getSize() <= ReencodedPicture.UPLOAD_BYTES_MAX) {
                pixels += ReencodedPicture.pixelsToDecode(content(zip, entry));
            }
        }
        return pixels;
    }

    private MediaUploadService.Taking take(ZipFile zip, ZipEntry entry) throws IOException {
        return entry.getSize() > MediaKind.PDF.bytesMax()
                ? MediaUploadService.tooLarge(MediaKind.PDF)
                : mediaUploadService.examineDocument(unitOfWork.user(), new ByteArrayInputStream(content(zip, entry)));
    }

    /** Reads no more than the directory states, whatever the entry unpacks to. */
    private static byte[] content(ZipFile zip, ZipEntry entry) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            byte[] content = in.readNBytes((int) Math.max(0, entry.getSize()));
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("an entry does not fit its checksum");
            }
            return content;
        }
    }

    private static Refused tooLarge() {
        return new Refused(
                LocalisableMessage.of("archive.too-large", FILES_MAX, BYTES_MAX >> 20, UNPACKED_BYTES_MAX >> 20));
    }
}
