package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual leads nowhere wrong, speaks of today, and its tables say what the code says. */
class ManualTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Set<String> LEFT_OUT =
            Set.of("target", "target-t", ".git", "work", ".idea", "vectors", "node_modules");
    private static final Set<String> TEXT = Set.of(
            "java", "md", "xml", "xhtml", "js", "css", "properties", "sh", "py", "txt", "csv", "run", "yml", "go");

    /** Released migrations keep their bytes: the database compares them. */
    private static final Path MIGRATIONS = Path.of("sql");

    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern PAGE = Pattern.compile("\\b(?:docs/[\\w./-]+|[A-Z][A-Z-]+)\\.md\\b");
    private static final Pattern DECISION = Pattern.compile("[Dd]ecisions? \\d{4}\\b|docs/decisions");
    private static final Pattern SETTING = Pattern.compile("JITRACE_[A-Z_]*[A-Z]");

    /** The name of a database server's setting is composed of its number and this last part. */
    private static final Pattern SETTING_OF_SERVER = Pattern.compile("\\((?:server|number), \"([A-Z_]+)\"\\)");

    private static final Pattern DATE = Pattern.compile("\\b20\\d\\d-[01]\\d(-[0-3]\\d)?\\b");
    private static final Pattern HISTORY =
            Pattern.compile("\\b(no longer|formerly|previously|used to be|as before|from now on)\\b");
    private static final int LINE_CHARACTERS_MAX = 100;

    /** What the launcher gives to its own server, and what starts tests: not for people. */
    private static final Set<String> INTERNAL =
            Set.of("JITRACE_ROOT", "JITRACE_CHAIN_SEEN", "JITRACE_DB_POOL_URL", "JITRACE_DEMO_DEFAULT");

    @Test
    void everyLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : found(LINK, withoutCode(read(page)), 1)) {
                if (!link.matches("[a-z]+:.*")) {
                    String[] parts = link.split("#", 2);
                    Path file = parts[0].isEmpty()
                            ? page
                            : page.resolveSibling(parts[0]).normalize();
                    if (!Files.exists(file)
                            || parts.length == 2 && !headings(file).contains(parts[1])) {
                        dead.add(ROOT.relativize(page) + ": " + link);
                    }
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void theIndexNamesEachPageOfATask() throws IOException {
        Path docs = ROOT.resolve("docs");
        List<String> ofTasks = pages().stream()
                .map(page -> docs.relativize(page).toString())
                .filter(page -> page.matches("((?!spec/|zh/)[a-z]+/)?[a-z-]+\\.md"))
                .toList();
        assertThat(found(LINK, read(docs.resolve("README.md")), 1)).containsAll(ofTasks);
    }

    @Test
    void noFileCitesAPageThatIsNotHere() throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path file : files()) {
            String text = read(file);
            if (!file.startsWith(ROOT.resolve(MIGRATIONS)) && !file.endsWith("ManualTest.java")) {
                found(PAGE, text, 0).stream()
                        .filter(page -> !Files.exists(ROOT.resolve(page)) && !Files.exists(file.resolveSibling(page)))
                        .forEach(page -> missing.add(ROOT.relativize(file) + ": " + page));
                found(DECISION, text, 0).forEach(cited -> missing.add(ROOT.relativize(file) + ": " + cited));
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void thePagesDescribeThePresentInShortLines() throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Path page : pages()) {
            boolean history = page.endsWith("CHANGELOG.md");
            for (String line : withoutCode(read(page)).split("\n")) {
                boolean tells = !history
                        && (DATE.matcher(line).find() || HISTORY.matcher(line).find());
                boolean free = line.startsWith("|") || line.startsWith("![") || line.startsWith("- [");
                if (tells || !free && line.length() > LINE_CHARACTERS_MAX) {
                    wrong.add(ROOT.relativize(page) + ": " + line);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void theFiguresOfTheReadmeAreThoseOfTheManual() throws IOException {
        Pattern figure = Pattern.compile("\\d[\\d,.]*\\d(?: (?:ms|s|GB)\\b)?");
        String section =
                read(ROOT.resolve("README.md")).split("\n## Figures\n", 2)[1].split("\n## ", 2)[0];
        assertThat(found(figure, section, 0))
                .isNotEmpty()
                .isSubsetOf(found(figure, read(ROOT.resolve("docs/operate/performance.md")), 0));
    }

    @Test
    void everySettingStandsInTheManualAndNothingElseDoes() throws IOException {
        Set<String> read = new TreeSet<>();
        for (Path file : files()) {
            if (file.toString().contains("/src/main/java/")) {
                read.addAll(found(SETTING, read(file), 0));
                found(SETTING_OF_SERVER, read(file), 1).forEach(part -> read.add("JITRACE_DB_" + part));
            }
        }
        read.removeAll(INTERNAL);
        Set<String> described = new TreeSet<>(found(SETTING, read(ROOT.resolve("docs/operate/install.md")), 0));
        described.addAll(found(SETTING, read(ROOT.resolve("docs/operate/chain-cli.md")), 0));
        assertThat(described).isEqualTo(read);
    }

    @Test
    void everyCommandOfTheChainStandsInTheManual() throws IOException {
        Path cli = ROOT.resolve("chain-ejb/src/main/java/com/jitrace/chain/cli");
        Set<String> commands = new TreeSet<>(found(
                Pattern.compile("@Command\\(\\s*name = \"([a-z]+)\""),
                read(cli.resolve("Main.java")) + read(cli.resolve("AuditorAdmissionCommand.java")),
                1));
        String table = read(ROOT.resolve("docs/operate/chain-cli.md")).split("\n\n## ", 2)[0];
        Set<String> described = table.lines()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> found(Pattern.compile("`([a-z]+)`"), line, 1).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(described).isEqualTo(commands).hasSizeGreaterThan(10);
    }

    private static List<Path> pages() throws IOException {
        return files().stream().filter(file -> file.toString().endsWith(".md")).toList();
    }

    private static List<Path> files() throws IOException {
        return filesIn(ROOT);
    }

    /** It does not enter the folders that are left out, where other processes may be writing. */
    private static List<Path> filesIn(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.filter(one -> LEFT_OUT.stream().noneMatch(one::endsWith))
                    .toList()) {
                if (Files.isDirectory(file)) {
                    files.addAll(filesIn(file));
                } else if (TEXT.contains(file.toString().replaceAll(".*[./]", ""))) {
                    files.add(file);
                }
            }
        }
        return files;
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private static String withoutCode(String page) {
        return page.replaceAll("(?ms)^```.*?^```", "").replaceAll("(?m)^    .*$", "");
    }

    private static List<String> found(Pattern pattern, String text, int group) {
        return pattern.matcher(text)
                .results()
                .map((MatchResult found) -> found.group(group))
                .toList();
    }

    /** The anchors of a page: lower case, hyphens for spaces, no other signs. */
    private static Set<String> headings(Path page) throws IOException {
        return withoutCode(read(page))
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ +", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
