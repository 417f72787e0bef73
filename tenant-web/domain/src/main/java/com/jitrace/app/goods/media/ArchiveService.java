package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.Term;
import java.nio.charset.StandardCharsets;
import com.jitrace.app.text.Sentence;
import java.util.regex.Pattern;
import java.nio.file.Path;
import java.util.List;
import java.io.InputStream;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import jakarta.enterprise.context.ApplicationScoped;
import com.jitrace.app.organisation.account.Allowed;
import java.util.zip.ZipFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.io.ByteArrayInputStream;
import jakarta.enterprise.inject.Produces;
import com.jitrace.app.goods.media.kind.Kind;
import com.jitrace.app.organisation.account.Role;

/** Stores the documents and pictures of an uploaded ZIP file. A file that is refused stops only the rows that name it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ArchiveService {
    static final int FILES_MAX = 500;
    static final long BYTES_MAX = 50L << 20;
    static final long UNPACKED_BYTES_MAX = 200L << 20;

    /** With folders and the files that systems add. */
    private static final int ENTRIES_MAX = 4 * FILES_MAX;

    private static final Pattern ADDED_BY_SYSTEM =
            Pattern.compile("(?is)(.*/)?(__MACOSX/.*|\\._[^/]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)|.*[/]");

    public sealed interface Outcome {}

    /** @param id for {@link FileArchive#OPTION} */
    public record Stored(String id, List<ArchiveEntry> entries) implements Outcome {}

    public record Refused(Sentence why) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final TakingFiles takingFiles;

    @Inject
    ArchiveService(UnitOfWork unitOfWork, TakingFiles takingFiles) {
        this.unitOfWork = unitOfWork;
        this.takingFiles = takingFiles;
    }

    /** Throws {@link com.jitrace.app.limit.Busy} when too many files are uploaded at the same time. */
    public Outcome upload(InputStream upload) {
        return TakingFiles.SLOTS.work(() -> {
            try (UploadFile spooled = UploadFile.of(upload, BYTES_MAX)) {
                return spooled.bytes() > BYTES_MAX ? tooLarge() : unpack(spooled.file());
            }
        });
    }

    private Outcome unpack(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            if (zip.size() > ENTRIES_MAX) {
                return tooLarge();
            }
            List<? extends ZipEntry> files = zip.stream()
                    .filter(entry -> entry.getName().length() <= ArchiveEntry.PATH_CHARACTERS_MAX)
                    .filter(entry -> !ADDED_BY_SYSTEM.matcher(entry.getName()).matches())
                    .toList();
            if (files.isEmpty()) {
                return new Refused(Sentence.of("archive.empty"));
            } else if (files.size() > FILES_MAX || files.stream().mapToDouble(ZipEntry::getSize).sum() > UNPACKED_BYTES_MAX) {
                return tooLarge();
            }
            List<ArchiveEntry> entries = new ArrayList<>();
            for (ZipEntry entry : files) {
                entries.add(ArchiveEntry.of(entry.getName(), take(zip, entry)));
            }
            String id = unitOfWork.newId();
            return unitOfWork.inOwnDatabase(session -> {
                new ArchiveRepository(session).add(id, entries, unitOfWork.now());
                return new Stored(id, entries);
            });
        } catch (IOException e) {
            return new Refused(Sentence.of("archive.unreadable"));
        }
    }

    /** Reads no more than the directory states, whatever the entry unpacks to. */
    private TakingFiles.Taking take(ZipFile zip, ZipEntry entry) throws IOException {
        if (entry.getSize() > Kind.PDF.bytesMax()) {
            return TakingFiles.tooLarge(Kind.PDF);
        }
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            byte[] content = in.readNBytes((int) Math.max(0, entry.getSize()));
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("an entry does not fit its checksum");
            }
            return takingFiles.examineDocument(unitOfWork.user(), new ByteArrayInputStream(content));
        }
    }

    private static Refused tooLarge() {
        return new Refused(Sentence.of("archive.too-large", FILES_MAX, BYTES_MAX >> 20, UNPACKED_BYTES_MAX >> 20));
    }

    /** The names end before their files can, which stay a day longer if nothing refers to them. */
    @Produces
    static Term term() {
        return new Term("archive_entry", List.of("archive_id", "number"), "created_at", "TRUE", FileStore.UNNAMED_MAX.minusDays(1));
    }
}
