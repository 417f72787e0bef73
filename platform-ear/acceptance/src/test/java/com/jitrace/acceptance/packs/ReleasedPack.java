package com.jitrace.acceptance.packs;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.OutsideData;
import com.jitrace.spi.IndustryPack;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The classes of a shipped pack as the last release had them. */
final class ReleasedPack {
    private static final String RELEASE = "a257c130";

    private ReleasedPack() {}

    /** Its released jar, where that was kept; otherwise it is compiled from the release's commit. A copy without that commit skips the test. */
    static List<Path> classPath(String pack, Path work) throws IOException, InterruptedException {
        Path jar = OutsideData.path("released/" + RELEASE + "/" + pack + "-pack.jar");
        if (Files.exists(jar)) {
            return List.of(jar);
        }
        Path archive = work.resolve("sources.zip");
        Process git = new ProcessBuilder(
                        "git",
                        "archive",
                        "--output=" + archive,
                        RELEASE + ":customization-plugins/" + pack + "-pack/src/main")
                .directory(Path.of("../..").toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Assumptions.assumeTrue(git.waitFor() == 0, said);
        try (FileSystem zip = FileSystems.newFileSystem(archive);
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = work.resolve(file.toString().substring(1));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        Path classes = work.resolve("classes");
        try (Stream<Path> files = Files.walk(work.resolve("java"))) {
            run(
                    "javac",
                    Stream.concat(
                            Stream.of(
                                    "-proc:none",
                                    "-encoding",
                                    "UTF-8",
                                    "-d",
                                    classes.toString(),
                                    "-cp",
                                    interfaceClasses()),
                            files.map(Path::toString)
                                    .filter(file -> file.matches(".*(?<!Extension|package-info)\\.java"))));
        }
        return List.of(classes, work.resolve("resources"));
    }

    private static String interfaceClasses() {
        return Path.of(URI.create(IndustryPack.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()))
                .toString();
    }

    private static void run(String tool, Stream<String> arguments) {
        assertThat(ToolProvider.findFirst(tool)
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .as(tool)
                .isZero();
    }
}
