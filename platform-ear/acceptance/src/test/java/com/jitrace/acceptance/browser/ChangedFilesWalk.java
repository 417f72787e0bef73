package com.jitrace.acceptance.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.browser.OfflineVerifier.Checked;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Changes the files that {@link ExportedSiteWalk} saved. Both checkers must refuse each change that the manual does not list as the operator's word. */
final class ChangedFilesWalk {
    private static final int CHANGES = TestSize.of("checker.changes", 10_000, 60);
    private static final long SEED = TestSeed.or(1);

    /** @param entry the file within it, if {@code file} is a ZIP; otherwise "" */
    private record Target(Path file, String entry, List<String> arguments) {}

    private final Path folder;
    private final String chain;
    private final List<String> unproved = new ArrayList<>(listed("### Values that are not proved"));
    private final List<String> optional = listed("### What can be left out");

    /** @param passportFields the manual lists them as a whole, because each pack names its own */
    ChangedFilesWalk(Path folder, Set<String> passportFields) throws IOException {
        unproved.addAll(passportFields);
        this.folder = folder;
        this.chain = Files.readString(folder.resolve("chain.txt"));
    }

    private static List<String> listed(String heading) throws IOException {
        String manual = Files.readString(Running.root().resolve("docs/protect/checking.md"));
        int start = manual.indexOf(heading);
        return Pattern.compile("(?<=`)[\\w./]+(?=`)")
                .matcher(manual.substring(start, manual.indexOf("\n#", start)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    void walk() throws IOException {
        List<Target> answers = answers();
        List<Target> records = siteRecords();
        List<List<Target>> kinds = List.of(answers, records, answers, mirror(), answers, records, export(), dossier());
        Random random = new Random(SEED);
        Map<String, String> unlisted = new TreeMap<>();
        int passed = 0;
        try (BothCheckers checkers = new BothCheckers(folder)) {
            for (List<String> arguments : kinds.stream()
                    .flatMap(List::stream)
                    .map(Target::arguments)
                    .distinct()
                    .toList()) {
                assertThat(checkers.check(arguments))
                        .as("unchanged: %s", arguments)
                        .isNotEmpty()
                        .allMatch(one -> one.exit() == 0);
            }
            for (int number = 0; number < CHANGES; number++) {
                List<Target> kind = kinds.get(number % kinds.size());
                passed += passes(kind.get(random.nextInt(kind.size())), random, checkers, unlisted) ? 1 : 0;
            }
        }
        System.out.printf(
                "checker: %d changes, seed %d: %d refused by both, %d passed; not listed: %d%n",
                CHANGES, SEED, CHANGES - passed, passed, unlisted.size());
        assertThat(unlisted).isEmpty();
    }

    private boolean passes(Target target, Random random, BothCheckers checkers, Map<String, String> unlisted)
            throws IOException {
        byte[] original = Files.readAllBytes(target.file());
        try {
            SeededChange change =
                    target.entry().isEmpty() ? change(target.file(), random) : changeInDossier(target, random);
            List<Integer> exits = checkers.check(target.arguments()).stream()
                    .map(Checked::exit)
                    .toList();
            if (exits.contains(0)) {
                boolean ofAnItem = !new String(original, UTF_8).contains("\"state\":\"UNKNOWN\"");
                change.differences().stream()
                        .filter(difference -> ofAnItem || difference.matches("-?(code|state|proof).*"))
                        .filter(difference -> !isListed(difference))
                        .forEach(difference -> unlisted.put(
                                difference, target.file().getFileName() + ": Java and Node.js exit with " + exits));
            }
            return exits.contains(0);
        } finally {
            Files.write(target.file(), original);
        }
    }

    private boolean isListed(String difference) {
        String field = difference.replaceFirst("^-", "");
        return unproved.stream().anyMatch(name -> (field + ".").startsWith(name + "."))
                || (difference.startsWith("-") && optional.contains(field));
    }

    private static SeededChange change(Path file, Random random) throws IOException {
        SeededChange change = new SeededChange(file.toString(), Files.readAllBytes(file), random);
        Files.write(file, change.bytes());
        return change;
    }

    /** The manifest is not signed, so a forger would bring it up to date. */
    private static SeededChange changeInDossier(Target target, Random random) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(target.file())) {
            Path file = zip.getPath(target.entry());
            String before = manifestLine(file);
            SeededChange change = change(file, random);
            if (!target.entry().startsWith("manifest.")) {
                String manifest = Files.readString(zip.getPath("manifest.json"));
                assertThat(manifest).contains(before);
                Path renewed =
                        Files.writeString(zip.getPath("manifest.json"), manifest.replace(before, manifestLine(file)));
                Files.writeString(
                        zip.getPath("manifest.sha256"),
                        Hash.over(Files.readAllBytes(renewed)).hex() + "\n");
            }
            return change;
        }
    }

    private static String manifestLine(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return CanonicalJson.EMPTY
                .with("bytes", bytes.length)
                .with("name", file.toString())
                .with("sha256", Hash.over(bytes).hex())
                .toString();
    }

    private List<String> arguments(Path what, String... options) {
        return Stream.concat(Stream.of(what.toString(), "--chain", chain), Stream.of(options))
                .toList();
    }

    private static List<Path> filesIn(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private List<Target> answers() throws IOException {
        return filesIn(folder.resolve("answers")).stream()
                .map(file -> new Target(
                        file,
                        "",
                        arguments(file, "--from", folder.resolve("mirror").toString(), "--code", code(file))))
                .toList();
    }

    private static String code(Path answer) {
        return answer.getFileName().toString().replace(".json", "");
    }

    private List<Target> siteRecords() throws IOException {
        return filesIn(folder.resolve("answers")).stream()
                .map(ChangedFilesWalk::code)
                .map(code -> new Target(
                        folder.resolve("export/site" + ExportedSiteVerifier.path(code)),
                        "",
                        arguments(folder.resolve("export"), "--code", code)))
                .filter(target -> Files.exists(target.file()))
                .toList();
    }

    /** Only a full run replays the rules each time, because the chain of the shared product can be long. */
    private List<Target> mirror() throws IOException {
        Path mirror = folder.resolve("mirror");
        Hash firstLeaf = Hash.at(
                Files.readAllBytes(filesIn(mirror.resolve("chain/tile/0")).getFirst()), 0);
        List<String> arguments = TestSize.isFull()
                ? arguments(mirror)
                : arguments(mirror, "--since", "1:" + Hash.joined(List.of(firstLeaf)));
        return filesIn(mirror).stream()
                .map(file -> new Target(file, "", arguments))
                .toList();
    }

    /** A copy with the proofs and the smallest batch, so that each check is short. */
    private List<Target> export() throws IOException {
        Path whole = folder.resolve("export");
        Path salts = Collections.min(
                filesIn(whole.resolve("codes")),
                Comparator.comparingLong(file -> file.toFile().length()));
        List<Path> files = new ArrayList<>(filesIn(whole.resolve("proofs")));
        files.addAll(List.of(salts, Path.of(salts.toString().replace(".salts", ".csv"))));
        List<Target> targets = new ArrayList<>();
        Path small = folder.resolve("small-export");
        for (Path file : files) {
            Path copy = small.resolve(whole.relativize(file));
            Files.createDirectories(copy.getParent());
            targets.add(new Target(Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING), "", arguments(small)));
        }
        return targets;
    }

    private List<Target> dossier() throws IOException {
        Path file = folder.resolve("dossier.zip");
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream()
                    .map(entry -> new Target(file, entry.getName(), arguments(file)))
                    .toList();
        }
    }
}
