package com.jitrace.chain.bench;

import com.jitrace.chain.wiring.NewNetwork;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Four {@link Driven} validators of one version; the first one has the client. */
final class DrivenCouncil implements AutoCloseable {
    private static final String ORIGIN = "bench.test/jitrace";
    private static final int NODES = 4;
    private static final long NANOS_PER_TICK = 10_000_000;

    /** Processor time of all four processes, and the part of it that the JVM's compilers took. */
    record Cpu(long allNanos, long compilerNanos) {}

    private final List<Process> nodes = new ArrayList<>();
    private final BufferedReader answers;

    DrivenCouncil(Path folder, String classPath) throws IOException {
        List<Path> homes = IntStream.rangeClosed(1, NODES)
                .mapToObj(i -> folder.resolve("v" + i))
                .toList();
        NewNetwork.create(homes, ORIGIN, 1);
        for (Path home : homes) {
            nodes.add(new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx512m",
                            "-XX:+UseSerialGC",
                            "-XX:-UseDynamicNumberOfCompilerThreads",
                            "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                            "-cp",
                            classPath,
                            Driven.class.getName(),
                            home.toString(),
                            ORIGIN)
                    .redirectError(home.resolve("stderr").toFile())
                    .start());
        }
        this.answers = Alone.lines(nodes.getFirst());
    }

    /** Returns the height after the command. */
    long run(String command) throws IOException {
        nodes.getFirst().getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
        nodes.getFirst().getOutputStream().flush();
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException("the first validator ended at \"" + command + "\"; see stderr in its folder");
        }
        return Long.parseLong(answer);
    }

    Cpu cpu() throws IOException {
        long all = 0;
        long compilers = 0;
        for (Process node : nodes) {
            Path process = Path.of("/proc/" + node.pid());
            all += ticks(stat(process));
            try (Stream<Path> threads = Files.list(process.resolve("task"))) {
                for (Path thread : threads.toList()) {
                    String stat = stat(thread);
                    compilers += stat.contains(" CompilerThre") ? ticks(stat) : 0;
                }
            }
        }
        return new Cpu(all * NANOS_PER_TICK, compilers * NANOS_PER_TICK);
    }

    /** Empty for a thread that has just ended. */
    private static String stat(Path task) throws IOException {
        try {
            return Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            if (Files.exists(task)) {
                throw e;
            }
            return "";
        }
    }

    private static long ticks(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        for (Process node : nodes) {
            node.getOutputStream().close();
        }
        for (Process node : nodes) {
            node.waitFor();
        }
    }
}
