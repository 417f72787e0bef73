package com.jitrace.chain.bench;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Compares the processor time of four validators of this version with four of another one. They work in turn, so both meet the same machine. */
final class Beside {
    static final long WAIT_MILLIS_MAX = 120_000;

    private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warmUp", 4);
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 5);
    private static final int BATCHES_PER_ROW = 3;

    private enum Work {
        BLOCK("a block with one event", "singly", 70, 1),
        ALONE("an event signed alone", "all", 1_000, 1),
        HUNDRED("an event in batches of 100", "all", 100, 100);

        private final String name;
        private final String command;
        private final int rows;
        private final int entriesEach;

        Work(String name, String command, int rows, int entriesEach) {
            this.name = name;
            this.command = command;
            this.rows = rows;
            this.entriesEach = entriesEach;
        }
    }

    /** Microseconds for one event. */
    private record Cost(double withoutCompilers, double all, double elapsed) {}

    private record Round(Work work, Cost other, Cost own) {}

    private Beside() {}

    /** @param otherJar a chain.jar with its lib/ beside it */
    static void run(Path folder, Path otherJar) throws IOException, InterruptedException, URISyntaxException {
        Path bench = Path.of(
                Beside.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Round> rounds = new ArrayList<>();
        try (DrivenCouncil other = new DrivenCouncil(folder.resolve("other"), otherJar + File.pathSeparator + bench);
                DrivenCouncil own = new DrivenCouncil(folder.resolve("own"), System.getProperty("java.class.path"))) {
            other.run("begin");
            own.run("begin");
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                for (Work work : Work.values()) {
                    Round done = new Round(work, cost(other, work), cost(own, work));
                    System.out.printf(
                            "  round %d, %s: other %,.0f µs, this %,.0f µs%n",
                            round, work.name, done.other.withoutCompilers, done.own.withoutCompilers);
                    if (round >= 0) {
                        rounds.add(done);
                    }
                }
            }
        }
        for (Work work : Work.values()) {
            print(work, rounds.stream().filter(r -> r.work == work).toList());
        }
    }

    private static Cost cost(DrivenCouncil council, Work work) throws IOException {
        council.run("sign " + work.rows + " " + work.entriesEach);
        DrivenCouncil.Cpu before = council.cpu();
        long begun = System.nanoTime();
        council.run(work.command);
        long elapsed = System.nanoTime() - begun;
        DrivenCouncil.Cpu after = council.cpu();
        double events = (double) work.rows * BATCHES_PER_ROW * work.entriesEach;
        long all = after.allNanos() - before.allNanos();
        long compilers = after.compilerNanos() - before.compilerNanos();
        return new Cost((all - compilers) / 1e3 / events, all / 1e3 / events, elapsed / 1e3 / events);
    }

    private static void print(Work work, List<Round> rounds) {
        System.out.printf(
                "beside, %s: other %,.0f µs, this %,.0f µs, ratio %.2f; with the JVM's compilers %.2f, by the clock %.2f (medians of %d rounds)%n",
                work.name,
                median(rounds, r -> r.other.withoutCompilers),
                median(rounds, r -> r.own.withoutCompilers),
                median(rounds, r -> r.own.withoutCompilers / r.other.withoutCompilers),
                median(rounds, r -> r.own.all / r.other.all),
                median(rounds, r -> r.own.elapsed / r.other.elapsed),
                rounds.size());
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> value) {
        return rounds.stream().mapToDouble(value).sorted().toArray()[rounds.size() / 2];
    }
}
