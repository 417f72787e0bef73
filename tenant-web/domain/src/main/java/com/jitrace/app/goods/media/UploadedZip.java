package com.jitrace.app.goods.media;

import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.chain.merkle.Hash;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An uploaded ZIP file, whose files the cells of a sheet name. */
public final class UploadedZip {
    /** The option of an import that has the archive's id. */
    public static final String OPTION = "archive";

    public sealed interface Lookup {}

    /** @param name without its folders; "" if the cell has the hash */
    public record Found(String hash, String name) implements Lookup {}

    /** @param code for programs */
    public record Missing(LocalisableMessage why, String code) implements Lookup {
        Missing(LocalisableMessage why) {
            this(why, why.key());
        }
    }

    private static final String NOT_SENT = "archive.none";

    /** The key of the text that says why it has no files, if it has none. */
    private final String whyEmpty;

    private final Map<String, Set<UploadedZipEntry>> byName = new HashMap<>();
    private final Map<String, Set<UploadedZipEntry>> byStem = new HashMap<>();

    private UploadedZip(String whyEmpty, List<UploadedZipEntry> entries) {
        this.whyEmpty = whyEmpty;
        for (UploadedZipEntry entry : entries) {
            entry.readings().map(UploadedZip::folded).forEach(path -> {
                add(byName, withoutFolders(path), entry);
                add(byStem, withoutFolders(path).replaceFirst("\\.[^.]*$", ""), entry);
            });
        }
    }

    /**
     * Call it outside transactions. Throws {@link NoFreeSlotException} while a job unpacks the file, so that a program sends its sheet again.
     *
     * @param id "" if no ZIP file came with the sheet
     */
    public static UploadedZip of(UploadedZipRepository uploadedZipRepository, UnitOfWork unitOfWork, String id) {
        if (id.isEmpty()) {
            return new UploadedZip(NOT_SENT, List.of());
        }
        return unitOfWork.readOnly(() -> {
            Job.State state = uploadedZipRepository.jobState(id).orElse(Job.State.DONE);
            List<UploadedZipEntry> entries = uploadedZipRepository.entries(id);
            return switch (state) {
                case WAITING, RUNNING -> throw new NoFreeSlotException(1, 0);
                case FAILED, CANCELLED -> new UploadedZip("archive.not-unpacked", entries);
                case DONE -> new UploadedZip("archive.expired", entries);
            };
        });
    }

    private static void add(Map<String, Set<UploadedZipEntry>> index, String key, UploadedZipEntry entry) {
        index.computeIfAbsent(key, first -> new LinkedHashSet<>()).add(entry);
    }

    /** macOS takes accents apart, and Windows ignores capitals. */
    private static String folded(String path) {
        return Normalizer.normalize(path, Normalizer.Form.NFKC)
                .replace('\\', '/')
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    public static String withoutFolders(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    public boolean wasSent() {
        return !whyEmpty.equals(NOT_SENT);
    }

    /** The file with this path, name, or name without its ending. A SHA-256 stands for itself. */
    public Lookup find(String cell) {
        String path = folded(cell);
        Set<UploadedZipEntry> entries = candidates(path);
        if (entries.isEmpty()) {
            String cause = byName.isEmpty() ? whyEmpty : "archive.no-such-file";
            return Hash.isHex(path) ? new Found(path, "") : new Missing(LocalisableMessage.of(cause, cell));
        } else if (entries.stream().map(UploadedZipEntry::hash).distinct().count() > 1) {
            return new Missing(LocalisableMessage.of("archive.several", cell));
        }
        UploadedZipEntry entry = entries.iterator().next();
        return entry.refusal()
                .<Lookup>map(why -> new Missing(
                        LocalisableMessage.ofPack(BilingualText.by(language -> cell + ": " + why.in(language))),
                        "archive.refused"))
                .orElseGet(() -> new Found(entry.hash(), withoutFolders(cell.strip())));
    }

    /** A sheet may have more folders than the ZIP file, or fewer, but no others: each heat may have its own "cert.pdf". */
    private Set<UploadedZipEntry> candidates(String path) {
        Set<UploadedZipEntry> named =
                byName.getOrDefault(withoutFolders(path), byStem.getOrDefault(withoutFolders(path), Set.of()));
        String wanted = folders(path);
        if (wanted.isEmpty()) {
            return named;
        }
        Set<UploadedZipEntry> inFolder =
                withFolders(named, own -> !own.isEmpty() && (own.endsWith(wanted) || wanted.endsWith(own)));
        return inFolder.isEmpty() ? withFolders(named, String::isEmpty) : inFolder;
    }

    private static Set<UploadedZipEntry> withFolders(Set<UploadedZipEntry> entries, Predicate<String> fitting) {
        return entries.stream()
                .filter(entry -> entry.readings()
                        .map(UploadedZip::folded)
                        .map(UploadedZip::folders)
                        .anyMatch(fitting))
                .collect(Collectors.toSet());
    }

    /** Like "/a/b/", or "". */
    private static String folders(String path) {
        String folders = path.substring(0, path.lastIndexOf('/') + 1).replaceFirst("^[./]*/", "");
        return folders.isEmpty() ? "" : "/" + folders;
    }
}
