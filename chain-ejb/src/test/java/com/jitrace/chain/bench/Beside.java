package com.jitrace.chain.bench;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Compares four validators of this version with four of another one. They work in turn and begin in turn, so both meet the same machine. Each kind
 * of work is measured with the client at the leader and at a follower, because the election decides that and it changes the cost.
 */
final class Beside {
    static final long WAIT_MILLIS_MAX = 120_000;

    private static final int WARM_UP_ROUNDS = Integer.getInteger("bench.warmUp", 6);
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 30);

    private enum Work {
        BLOCK("a block with one event", "singly", 30, 1),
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

    private record Case(Work work, boolean atLeader) {
        @Override
        public String toString() {
            return work.name + (atLeader ? ", client at the leader" : ", client at a follower");
        }
    }

    private record Round(Cost other, Cost own) {}

    private Beside() {}

    /** @param otherJar a chain.jar with its lib/ beside it */
    static void run(Path folder, Path otherJar) throws IOException, InterruptedException, URISyntaxException {
        Path bench = Path.of(
                Beside.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Map<Case, List<Round>> rounds = new LinkedHashMap<>();
        for (Work work : Work.values()) {
            rounds.put(new Case(work, true), new ArrayList<>());
            rounds.put(new Case(work, false), new ArrayList<>());
        }
        try (DrivenCouncil other = new DrivenCouncil(folder.resolve("other"), otherJar + File.pathSeparator + bench);
                DrivenCouncil own = new DrivenCouncil(folder.resolve("own"), System.getProperty("java.class.path"))) {
            other.validator(true).run("begin");
            own.validator(true).run("begin");
            for (int number = -WARM_UP_ROUNDS; number < ROUNDS; number++) {
                for (Map.Entry<Case, List<Round>> each : rounds.entrySet()) {
                    Round done = round(other, own, each.getKey(), number % 2 == 0);
                    System.out.printf(
                            "  round %d, %s: other %,.0f µs, this %,.0f µs%n",
                            number, each.getKey(), done.other.elapsed, done.own.elapsed);
                    if (number >= 0) {
                        each.getValue().add(done);
                    }
                }
            }
        }
        rounds.forEach(Beside::print);
    }

    private static Round round(DrivenCouncil other, DrivenCouncil own, Case measured, boolean otherBegins)
            throws IOException {
        Cost first = cost(otherBegins ? other : own, measured);
        Cost second = cost(otherBegins ? own : other, measured);
        return otherBegins ? new Round(first, second) : new Round(second, first);
    }

    private static Cost cost(DrivenCouncil council, Case measured) throws IOException {
        Work work = measured.work;
        DrivenCouncil.Validator client = council.validator(measured.atLeader);
        client.run("sign " + work.rows + " " + work.entriesEach);
        DrivenCouncil.Cpu before = council.cpu();
        long begun = System.nanoTime();
        client.run(work.command);
        long elapsed = System.nanoTime() - begun;
        DrivenCouncil.Cpu after = council.cpu();
        double events = (double) work.rows * Load.BATCHES_PER_ROW * work.entriesEach;
        long all = after.allNanos() - before.allNanos();
        long compilers = after.compilerNanos() - before.compilerNanos();
        return new Cost((all - compilers) / 1e3 / events, all / 1e3 / events, elapsed / 1e3 / events);
    }

    private static void print(Case measured, List<Round> rounds) {
        double[] byClock = sorted(rounds, r -> r.own.elapsed / r.other.elapsed);
        int outside = outsideTheInterval(byClock.length);
        System.out.printf(
                "beside, %s: by the clock other %,.0f µs, this %,.0f µs, ratio %.2f (95 %% interval %.2f to %.2f); processor time other %,.0f µs,"
                        + " this %,.0f µs, ratio %.2f, with the JVM's compilers %.2f (medians of %d rounds)%n",
                measured,
                median(rounds, r -> r.other.elapsed),
                median(rounds, r -> r.own.elapsed),
                median(rounds, r -> r.own.elapsed / r.other.elapsed),
                byClock[outside],
                byClock[byClock.length - 1 - outside],
                median(rounds, r -> r.other.withoutCompilers),
                median(rounds, r -> r.own.withoutCompilers),
                median(rounds, r -> r.own.withoutCompilers / r.other.withoutCompilers),
                median(rounds, r -> r.own.all / r.other.all),
                rounds.size());
    }

    /** How many of the sorted values lie on each side of the median's 95 % confidence interval, by the sign test. */
    private static int outsideTheInterval(int values) {
        return (int) Math.max(0, Math.round((values - 1.96 * Math.sqrt(values)) / 2) - 1);
    }

    private static double[] sorted(List<Round> rounds, ToDoubleFunction<Round> value) {
        return rounds.stream().mapToDouble(value).sorted().toArray();
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> value) {
        double[] values = sorted(rounds, value);
        return (values[(values.length - 1) / 2] + values[values.length / 2]) / 2;
    }
}
