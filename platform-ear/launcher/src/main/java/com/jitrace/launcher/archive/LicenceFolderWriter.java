package com.jitrace.launcher.archive;

import com.jitrace.launcher.home.DataFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Writes the archive's folder {@code licences} from the jars that it ships. An unknown licence or a missing text fails the build. */
public final class LicenceFolderWriter {
    private static final String SEPARATOR = " | ";

    private final Path sources;
    private final Path target;
    private final Map<String, String> known;

    /** @param sources the folder with {@code known.txt}, {@code files.txt}, {@code texts} and {@code notices} */
    LicenceFolderWriter(Path sources, Path target) throws IOException {
        this.sources = sources;
        this.target = target;
        this.known = licencesIn(sources.resolve("known.txt"));
    }

    /** @param arguments the sources, the folder to fill, the Maven repository, the version, and the files and folders that are shipped beside this class path */
    public static void main(String[] arguments) throws IOException {
        List<Path> shipped = new ArrayList<>();
        Stream<String> classPath = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(place -> place.endsWith(".jar"));
        for (String place :
                Stream.concat(Stream.of(arguments).skip(4), classPath).toList()) {
            try (Stream<Path> files = Files.walk(Path.of(place))) {
                files.filter(Files::isRegularFile).sorted().forEach(shipped::add);
            }
        }
        new LicenceFolderWriter(Path.of(arguments[0]), Path.of(arguments[1]))
                .write(Path.of(arguments[2]).toRealPath(), arguments[3], shipped);
    }

    void write(Path repository, String version, List<Path> shipped) throws IOException {
        DataFolder.delete(target);
        Files.createDirectories(target.resolve("libraries"));
        LicenceNoticeCollector ofFiles = new LicenceNoticeCollector();
        ofFiles.addFolder(sources.resolve("notices/files"));
        List<Path> foreign = new ArrayList<>();
        for (Path file : shipped) {
            if (!file.toString().endsWith(".jar")) {
                if (file.toString().endsWith(".txt") && LicenceNoticeCollector.isNotice(file.toString())) {
                    ofFiles.addFile(file);
                }
            } else if (isOurs(file)) {
                ofFiles.addJar(file);
            } else {
                foreign.add(file);
            }
        }
        ofFiles.write(target.resolve("files.txt"));
        List<ThirdPartyComponent> components = new ArrayList<>();
        List<String> rows = new ArrayList<>();
        for (MavenLibrary library : MavenLibrary.findAll(repository, foreign)) {
            String texts = "libraries/" + library.artifact() + "-" + library.version() + ".txt";
            components.add(describe(library, target.resolve(texts)));
            rows.add(row(
                    "[" + library.group() + ":" + library.artifact() + "](" + texts + ")",
                    library.version(),
                    components.getLast().licence()));
        }
        licencesIn(sources.resolve("files.txt"))
                .forEach((purl, licence) ->
                        components.add(new ThirdPartyComponent(purl, licence, Optional.empty(), Set.of())));
        Files.writeString(target.resolve("components.cdx.json"), SbomWriter.json(version, components));
        Files.writeString(
                target.resolve("README.md"), Files.readString(sources.resolve("heading.txt")) + String.join("", rows));
    }

    private static String row(String... cells) {
        return "| " + String.join(SEPARATOR, cells) + " |\n";
    }

    private static boolean isOurs(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.getEntry("META-INF/maven/com.jitrace/") != null;
        }
    }

    private ThirdPartyComponent describe(MavenLibrary library, Path textFile) throws IOException {
        String licence = licenceOf(library);
        LicenceNoticeCollector notices = new LicenceNoticeCollector();
        notices.addJar(library.jar());
        for (String id : licence.split(" ", -1)) {
            Path text = sources.resolve("texts/" + id + ".txt");
            if (Files.exists(text) && !notices.hasLicence()) {
                notices.addFile(text);
            }
        }
        for (String group = library.group(); group.contains("."); group = group.substring(0, group.lastIndexOf('.'))) {
            if (Files.isDirectory(sources.resolve("notices/" + group))) {
                notices.addFolder(sources.resolve("notices/" + group));
            }
        }
        if (!notices.hasLicence()) {
            throw new IOException(library.purl() + " has no text of its licence " + licence
                    + ". Copy it from its package into " + sources.resolve("notices/" + library.group()));
        }
        notices.write(textFile);
        Set<String> parts = new TreeSet<>(notices.purls());
        parts.remove(library.purl());
        // the archive has only a part of MariaDB's jar
        Optional<String> hash =
                ArchiveLibraryCopier.isRepacked(library.jar()) ? Optional.empty() : Optional.of(sha256(library.jar()));
        return new ThirdPartyComponent(library.purl(), licence, hash, parts);
    }

    /** Several licences in a POM are a choice. */
    private String licenceOf(MavenLibrary library) throws IOException {
        String name = library.group() + ":" + library.artifact();
        List<String> names = known.containsKey(name) ? List.of(name) : library.licenceNames();
        if (names.isEmpty() || !known.keySet().containsAll(names)) {
            throw new IOException(library.purl() + " has the unknown licence " + names
                    + ". If it may be shipped, add it to " + sources.resolve("known.txt"));
        }
        return names.stream().map(known::get).distinct().collect(Collectors.joining(" OR "));
    }

    /** The SPDX expressions by the second column. */
    private static Map<String, String> licencesIn(Path table) throws IOException {
        Map<String, String> licences = new LinkedHashMap<>();
        for (String line : Files.readAllLines(table)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] cells = line.split(Pattern.quote(SEPARATOR), 2);
                licences.put(cells[1], cells[0]);
            }
        }
        return licences;
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }
}
