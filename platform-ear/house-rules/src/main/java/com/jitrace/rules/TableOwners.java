package com.jitrace.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that only the owning package names a table in SQL. Both files have lines like {@code goods.lot: production_lot lot_date}; {@code #} begins a
 * comment. An owner like {@code sync.*} is a whole family of packages.
 */
public final class TableOwners {
    private static final Pattern CREATED = Pattern.compile("CREATE TABLE (?:IF NOT EXISTS )?(\\w+)");
    private static final Pattern DROPPED = Pattern.compile("DROP TABLE ([\\w, ]+);");

    /** A name without an underscore may be an ordinary word, so it counts only after a keyword. */
    private static final Pattern IN_TEXT =
            Pattern.compile("\\b(?:FROM|JOIN|INTO|UPDATE)\\s+([a-z]\\w*)|(?<![.\\w])([a-z]+_\\w+)");

    private static final Pattern DECLARED = Pattern.compile("(?:@Table\\(name =|new Term\\()\\s*\"(\\w+)\"");

    private record Use(String packageName, String table) {}

    private TableOwners() {}

    /**
     * Tables without exactly one owner, uses by other packages, and exceptions that are out of date; empty if there are none.
     *
     * @param roots the source folders to which the names of packages are relative
     */
    public static List<String> violations(Path migrations, List<Path> roots, Path owners, Path exceptions)
            throws IOException {
        Set<String> tables = new TreeSet<>();
        Set<String> dropped = new TreeSet<>();
        for (Path file : files(migrations, ".sql")) {
            CREATED.matcher(Files.readString(file)).results().forEach(table -> tables.add(table.group(1)));
            DROPPED.matcher(Files.readString(file))
                    .results()
                    .forEach(names -> dropped.addAll(List.of(names.group(1).split(", ", -1))));
        }
        tables.removeAll(dropped);
        Set<Use> owned = read(owners);
        Set<Use> excepted = read(exceptions);
        Set<Use> foreign = uses(roots);
        foreign.removeIf(use -> !tables.contains(use.table()) || isOfOwner(use, owned));

        List<String> found = new ArrayList<>();
        tables.stream()
                .filter(table ->
                        owned.stream().filter(use -> use.table().equals(table)).count() != 1)
                .forEach(table -> found.add(owners.getFileName() + ": give " + table + " exactly one owner"));
        owned.stream().filter(use -> !tables.contains(use.table())).forEach(use -> found.add(deletion(owners, use)));
        foreign.stream()
                .filter(use -> !excepted.contains(use))
                .forEach(use -> found.add(
                        use.packageName() + " names the table " + use.table() + ": move the query to its owner"));
        excepted.stream().filter(use -> !foreign.contains(use)).forEach(use -> found.add(deletion(exceptions, use)));
        return found.stream().sorted().toList();
    }

    private static String deletion(Path file, Use use) {
        return file.getFileName() + ": delete " + use.table() + " from the line of " + use.packageName();
    }

    private static boolean isOfOwner(Use use, Set<Use> owned) {
        return owned.contains(use) || owned.contains(new Use(use.packageName().split("\\.", 2)[0] + ".*", use.table()));
    }

    private static Set<Use> uses(List<Path> roots) throws IOException {
        Set<Use> uses = new HashSet<>();
        for (Path root : roots) {
            for (Path file : files(root, ".java")) {
                String packageName = packageOf(root.relativize(file));
                names(Files.readString(file)).forEach(name -> uses.add(new Use(packageName, name)));
            }
        }
        return uses;
    }

    private static String packageOf(Path file) {
        Path folder = file.getParent();
        return folder == null
                ? "."
                : folder.toString().replace(file.getFileSystem().getSeparator(), ".");
    }

    private static Stream<String> names(String source) {
        Stream<String> inTexts = QueryTexts.LITERAL
                .matcher(source)
                .results()
                .flatMap(text -> IN_TEXT.matcher(text.group()).results())
                .map(name -> name.group(name.group(1) == null ? 2 : 1));
        return Stream.concat(inTexts, DECLARED.matcher(source).results().map(name -> name.group(1)));
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    private static Set<Use> read(Path file) throws IOException {
        Set<Use> uses = new HashSet<>();
        for (String raw : Files.readAllLines(file)) {
            String line = raw.replaceFirst("#.*", "").strip();
            String[] halves = line.split(": +", 2);
            if (halves.length == 2) {
                Stream.of(halves[1].split(" +")).forEach(table -> uses.add(new Use(halves[0], table)));
            } else if (!line.isEmpty()) {
                throw new IllegalArgumentException(file + ": expected a package, a colon and tables, not: " + line);
            }
        }
        return uses;
    }
}
