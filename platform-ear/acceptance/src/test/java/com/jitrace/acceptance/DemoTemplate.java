package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A data folder with demo data that each test copies: seeding takes longer than a start. The first test of a build makes it, and the others wait
 * for it.
 */
final class DemoTemplate {
    private static final String PREFIX = "demo-";
    private static final Duration SEEDED_WITHIN = Duration.ofSeconds(180);

    private DemoTemplate() {}

    /** @param start starts the product with demo data in this folder */
    static void copyTo(Path home, Function<Path, RunningPlatform> start) throws IOException {
        Path parent = Files.createDirectories(Running.root().resolve("work/t"));
        try (FileChannel lock = FileChannel.open(
                        parent.resolve("demo.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock alone = lock.lock()) {
            assertThat(alone.isShared()).isFalse();
            Path template = parent.resolve(PREFIX + built());
            if (Files.notExists(template)) {
                removeOthers(parent);
                Files.move(seed(Files.createTempDirectory(parent, "seed"), start), template);
            }
            copy(template, home);
        }
    }

    /** The product that is tested: another build gets another template. */
    private static long built() throws IOException {
        return Files.getLastModifiedTime(Running.root().resolve("platform-ear/micro/target/jitrace.war"))
                .toMillis();
    }

    private static void removeOthers(Path parent) throws IOException {
        try (Stream<Path> others = Files.list(parent)) {
            for (Path other : others.filter(Files::isDirectory)
                    .filter(folder -> String.valueOf(folder.getFileName()).startsWith(PREFIX))
                    .toList()) {
                DataFolder.delete(other);
            }
        }
    }

    private static Path seed(Path home, Function<Path, RunningPlatform> start) throws IOException {
        try (RunningPlatform platform = start.apply(home)) {
            Path demo = home.resolve("demo.json");
            boolean seeded =
                    DeadlinePoller.await(SEEDED_WITHIN, () -> read(demo).contains("\"apiKeys\":[{"));
            if (!seeded) {
                throw new IOException("no demo data after " + SEEDED_WITHIN + " at " + platform.url());
            }
            Files.writeString(demo, read(demo).replace(platform.url(), "http://template"));
            // The archive of the server's classes shortens each later start, and no other test lasts until it is made.
            DeadlinePoller.await(
                    SEEDED_WITHIN, () -> !read(home.resolve("run/processes")).contains("classes "));
        }
        for (String own : new String[] {"run", "tmp", "log"}) {
            DataFolder.delete(home.resolve(own));
        }
        return home;
    }

    /** The addresses of the demo's items name the server that shows them. */
    static void address(Path home, String url) throws IOException {
        Path demo = home.resolve("demo.json");
        Files.writeString(demo, read(demo).replace("http://template", url));
    }

    private static String read(Path demo) {
        try {
            return Files.exists(demo) ? Files.readString(demo) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** The database's program is the same file in each folder; all else is copied. */
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> parts = Files.list(from)) {
            for (Path part : parts.toList()) {
                boolean program = String.valueOf(part.getFileName()).startsWith("mariadb-");
                run("cp", program ? "-al" : "-a", part.toString(), to.toString());
            }
        }
    }

    private static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("failed: " + String.join(" ", command));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
