package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Sentence;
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
public final class FileArchive {
    /** The option of an import that has the archive's id. */
    public static final String OPTION = "archive";

    public sealed interface Lookup {}

    /** @param name without its folders; "" if the cell has the hash */
    public record Found(String hash, String name) implements Lookup {}

    /** @param code for programs */
    public record Missing(Sentence why, String code) implements Lookup {
        Missing(Sentence why) {
            this(why, why.key());
        }
    }

    private final boolean wasSent;
    private final Map<String, Set<ArchiveEntry>> byName = new HashMap<>();
    private final Map<String, Set<ArchiveEntry>> byStem = new HashMap<>();

    FileArchive(boolean wasSent, List<ArchiveEntry> entries) {
        this.wasSent = wasSent;
        for (ArchiveEntry entry : entries) {
            entry.readings().map(FileArchive::folded).forEach(path -> {
                add(byName, withoutFolders(path), entry);
                add(byStem, withoutFolders(path).replaceFirst("\\.[^.]*$", ""), entry);
            });
        }
    }

    /** @param id "" if no ZIP file came with the sheet. Call it outside transactions. */
    public static FileArchive of(ArchiveRepository archiveRepository, UnitOfWork unitOfWork, String id) {
        return new FileArchive(
                !id.isEmpty(),
                id.isEmpty() ? List.of() : unitOfWork.inTransaction(() -> archiveRepository.entries(id)));
    }

    private static void add(Map<String, Set<ArchiveEntry>> index, String key, ArchiveEntry entry) {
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
        return wasSent;
    }

    /** The file with this path, name, or name without its ending. A SHA-256 stands for itself. */
    public Lookup find(String cell) {
        String path = folded(cell);
        Set<ArchiveEntry> entries = candidates(path);
        if (entries.isEmpty()) {
            String cause = !wasSent ? "archive.none" : byName.isEmpty() ? "archive.expired" : "archive.no-such-file";
            return Hash.isHex(path) ? new Found(path, "") : new Missing(Sentence.of(cause, cell));
        } else if (entries.stream().map(ArchiveEntry::hash).distinct().count() > 1) {
            return new Missing(Sentence.of("archive.several", cell));
        }
        ArchiveEntry entry = entries.iterator().next();
        return entry.refusal()
                .<Lookup>map(why -> new Missing(
                        Sentence.ofPack(BilingualText.by(language -> cell + ": " + why.in(language))),
                        "archive.refused"))
                .orElseGet(() -> new Found(entry.hash(), withoutFolders(cell.strip())));
    }

    /** A sheet may have more folders than the ZIP file, or fewer, but no others: each heat may have its own "cert.pdf". */
    private Set<ArchiveEntry> candidates(String path) {
        Set<ArchiveEntry> named =
                byName.getOrDefault(withoutFolders(path), byStem.getOrDefault(withoutFolders(path), Set.of()));
        String wanted = folders(path);
        if (wanted.isEmpty()) {
            return named;
        }
        Set<ArchiveEntry> inFolder =
                withFolders(named, own -> !own.isEmpty() && (own.endsWith(wanted) || wanted.endsWith(own)));
        return inFolder.isEmpty() ? withFolders(named, String::isEmpty) : inFolder;
    }

    private static Set<ArchiveEntry> withFolders(Set<ArchiveEntry> entries, Predicate<String> fitting) {
        return entries.stream()
                .filter(entry -> entry.readings()
                        .map(FileArchive::folded)
                        .map(FileArchive::folders)
                        .anyMatch(fitting))
                .collect(Collectors.toSet());
    }

    /** Like "/a/b/", or "". */
    private static String folders(String path) {
        String folders = path.substring(0, path.lastIndexOf('/') + 1).replaceFirst("^[./]*/", "");
        return folders.isEmpty() ? "" : "/" + folders;
    }
}
