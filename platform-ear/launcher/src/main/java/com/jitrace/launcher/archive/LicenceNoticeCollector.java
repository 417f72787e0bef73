package com.jitrace.launcher.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** Collects licence texts and notices from files, from jars and from the jars within them. Equal texts are kept once. */
final class LicenceNoticeCollector {
    private static final Pattern NOTICE = Pattern.compile(
            "(?i)(.*/)?[^/]*(licen[cs]e|notice(?!s)|copying|legal|third-party)([^/.]*|[^/]*\\.(txt|md))");
    private static final Pattern LICENCE = Pattern.compile("(?i).*(licen[cs]e|copying)[^/]*");

    private final Map<String, String> originByText = new LinkedHashMap<>();
    private final Set<String> purls = new TreeSet<>();
    private boolean hasLicence;

    static boolean isNotice(String name) {
        return NOTICE.matcher(name).matches();
    }

    /** Takes each file of a folder as a licence text. */
    void addFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                addFile(file);
            }
        }
    }

    void addFile(Path file) throws IOException {
        add(file.getFileName().toString(), Files.readAllBytes(file));
        hasLicence = true;
    }

    void addJar(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                try (InputStream content = zip.getInputStream(entry)) {
                    addEntry(jar.getFileName() + "!/" + entry.getName(), content);
                }
            }
        }
    }

    private void addEntry(String name, InputStream content) throws IOException {
        if (name.endsWith(".jar")) {
            ZipInputStream inner = new ZipInputStream(content);
            for (ZipEntry entry = inner.getNextEntry(); entry != null; entry = inner.getNextEntry()) {
                addEntry(name + "!/" + entry.getName(), inner);
            }
        } else if (name.matches(".*!/META-INF/maven/[^/]+/[^/]+/pom.properties")) {
            Properties pom = new Properties();
            pom.load(content);
            // not each of these files names its group, but each has it in its path
            Path folder = Path.of(name).resolveSibling("");
            int depth = folder.getNameCount();
            purls.add(ThirdPartyComponent.mavenPurl(
                    folder.getName(depth - 2).toString(),
                    folder.getName(depth - 1).toString(),
                    pom.getProperty("version", "unknown")));
        } else if (isNotice(name)) {
            add(name, content.readAllBytes());
            hasLicence |= LICENCE.matcher(name).matches();
        }
    }

    private void add(String origin, byte[] text) {
        // one character for each byte, so that a text keeps its own encoding
        originByText.putIfAbsent(new String(text, StandardCharsets.ISO_8859_1), origin);
    }

    boolean hasLicence() {
        return hasLicence;
    }

    /** The Maven libraries that the jars say they contain. */
    Set<String> purls() {
        return purls;
    }

    void write(Path file) throws IOException {
        String all = originByText.entrySet().stream()
                .map(text -> "===== " + text.getValue() + " =====\n\n" + text.getKey() + "\n\n")
                .collect(Collectors.joining());
        Files.write(file, all.getBytes(StandardCharsets.ISO_8859_1));
    }
}
