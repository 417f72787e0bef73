package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command for a node or a tool in a process of its own. Such a process runs for seconds and spends most of them on loading classes, so all
 * of them share one archive of them.
 */
final class ChildJvm {
    private static final String JARS = ownClassPath(true);

    /** Jars first: the archive is made of them alone, and holds for a class path that begins with them. */
    static final String CLASS_PATH = JARS + File.pathSeparator + ownClassPath(false);

    /** For a process whose speed is measured. The others use only the quick compiler, which costs less in a short life. */
    static final List<String> FULL_COMPILER = List.of("-XX:TieredStopAtLevel=4");

    private static final List<String> SHORT_LIVED =
            List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:disable");
    private static final String ORIGIN = "archive.test/jitrace";
    private static final long STEP_MINUTES_MAX = 5;
    private static final Path FOLDER = Path.of("target/child-jvm").toAbsolutePath();

    private ChildJvm() {}

    private static String ownClassPath(boolean jars) {
        return Stream.of(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                        .split(File.pathSeparator))
                .filter(part -> part.endsWith(".jar") == jars)
                .collect(Collectors.joining(File.pathSeparator));
    }

    static ProcessBuilder of(Class<?> main, List<String> arguments) throws IOException {
        return of(List.of(), CLASS_PATH, main, arguments);
    }

    /** With another class path than {@link #CLASS_PATH} the JVM ignores the archive. */
    static ProcessBuilder of(List<String> options, String classPath, Class<?> main, List<String> arguments)
            throws IOException {
        List<String> program = List.of("-XX:SharedArchiveFile=" + archive(), "-cp", classPath, main.getName());
        return java(Stream.concat(options.stream(), program.stream()).toList(), arguments);
    }

    private static ProcessBuilder java(List<String> options, List<String> arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(Stream.of(List.of(java), SHORT_LIVED, options, arguments)
                .flatMap(List::stream)
                .toList());
    }

    /** The first JVM of a build makes it, and the others wait. */
    private static synchronized Path archive() throws IOException {
        Path archive = Files.createDirectories(FOLDER).resolve("classes.jsa");
        try (FileChannel lock =
                        FileChannel.open(FOLDER.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock alone = lock.lock()) {
            long made = archive.toFile().lastModified();
            if (Stream.of(JARS.split(File.pathSeparator)).anyMatch(jar -> new File(jar).lastModified() > made)) {
                Path folder = Files.createTempDirectory(FOLDER, "making");
                Path list = folder.resolve("classes.txt");
                Path draft = folder.resolve("classes.jsa");
                finish(
                        folder,
                        java(
                                List.of("-XX:DumpLoadedClassList=" + list, "-cp", CLASS_PATH),
                                List.of(ChildJvm.class.getName(), folder.toString())));
                finish(
                        folder,
                        java(
                                List.of(
                                        "-Xshare:dump",
                                        "-XX:SharedClassListFile=" + list,
                                        "-XX:SharedArchiveFile=" + draft),
                                List.of("-cp", JARS)));
                Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        return archive;
    }

    private static void finish(Path folder, ProcessBuilder step) throws IOException {
        Path log = folder.resolve("log");
        Process process =
                step.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(process.waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as("the archive of classes is made; see %s", log)
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Loads what a node loads: two validators make a block in this folder. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Path> homes = List.of(Path.of(arguments[0], "v1"), Path.of(arguments[0], "v2"));
        OwnPorts.network(homes, ORIGIN, 1);
        try (ChainNode first = ChainNode.open(new NodeSettings(homes.get(0), ORIGIN, false));
                ChainNode second = ChainNode.open(new NodeSettings(homes.get(1), ORIGIN, false))) {
            Four.await(
                    "a block",
                    () -> first.node().head().height() > 0
                            && second.node().head().height() > 0);
        }
    }
}
