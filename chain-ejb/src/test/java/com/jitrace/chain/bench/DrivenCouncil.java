package com.jitrace.chain.bench;

import com.jitrace.chain.wiring.NetworkFolderCreator;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Four {@link Driven} validators of one version. */
final class DrivenCouncil implements AutoCloseable {
    private static final String ORIGIN = "bench.test/jitrace";
    private static final int NODES = 4;
    private static final long NANOS_PER_TICK = 10_000_000;

    /** Processor time of all four processes, and the part of it that the JVM's compilers took. */
    record Cpu(long allNanos, long compilerNanos) {}

    /** One of the four processes. */
    record Validator(Process process, BufferedReader answers, Path home) {
        /** Returns whether this validator proposed the last block. */
        boolean run(String command) throws IOException {
            process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().flush();
            String answer = answers.readLine();
            if (!"true".equals(answer) && !"false".equals(answer)) {
                throw new IOException("\"" + command + "\" was answered with " + answer + "; see stderr in " + home);
            }
            return Boolean.parseBoolean(answer);
        }
    }

    private final List<Validator> nodes = new ArrayList<>();

    DrivenCouncil(Path folder, String classPath) throws IOException {
        List<Path> homes = IntStream.rangeClosed(1, NODES)
                .mapToObj(i -> folder.resolve("v" + i))
                .toList();
        NetworkFolderCreator.create(homes, ORIGIN, 1);
        for (Path home : homes) {
            Process process = new ProcessBuilder(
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
                            ORIGIN,
                            homes.getFirst().resolve("operators/op1.seed").toString(),
                            String.valueOf(nodes.size() * Load.ITEMS / NODES))
                    .redirectError(home.resolve("stderr").toFile())
                    .start();
            nodes.add(new Validator(process, Alone.lines(process), home));
        }
    }

    /** The leader, or the first of the others. */
    Validator validator(boolean leading) throws IOException {
        for (Validator node : nodes) {
            if (node.run("leads") == leading) {
                return node;
            }
        }
        throw new IOException("the leader changed while the validators were asked");
    }

    Cpu cpu() throws IOException {
        long all = 0;
        long compilers = 0;
        for (Validator node : nodes) {
            Path process = Path.of("/proc/" + node.process().pid());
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
        for (Validator node : nodes) {
            node.process().getOutputStream().close();
        }
        for (Validator node : nodes) {
            node.process().waitFor();
        }
    }
}
