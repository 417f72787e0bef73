package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.gateway.CertifiedBlock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Four validators as processes, and what they reported. */
final class Four implements AutoCloseable {
    /** The interval between two batches of a member under load: four of them make 25 events a second. With 40 they make 100, and need the machine alone. */
    static final int LOAD_MILLIS = Integer.getInteger("four.every", 160);

    private static final long WAIT_MILLIS_MAX = 120_000;

    /** @param due when it should have been sent, milliseconds UTC */
    record Final(long index, long millis, long due, long heardAt) {}

    record Head(long height, String state, String haltReason) {}

    final Genesis genesis;
    final Map<String, Final> finals = new ConcurrentHashMap<>();
    final List<String> refused = new ArrayList<>();
    final List<Member> members = new ArrayList<>();
    /** The validator sets of all epochs; any of them may have certified a block. */
    final List<ValidatorSet> settled = new ArrayList<>();

    List<String> jvmOptions = List.of();

    private final Path operator;
    private final long everyMillis;
    private int rounds;
    private LongFunction<ValidatorSet> signers;

    final class Member {
        final Path home;
        private Optional<Process> process = Optional.empty();
        private Optional<Thread> reading = Optional.empty();
        private volatile long changedAt;
        private volatile Optional<Head> head = Optional.empty();
        volatile long busyAt;
        volatile String busy = "";
        volatile boolean up;
        long clockAheadMillis;
        String classPath = ChildJvm.CLASS_PATH;
        Class<?> program = FourSubject.class;
        /** When the last of its batches that became final was due, milliseconds UTC. */
        volatile long lastFinalDue;

        private volatile boolean silent;
        private volatile boolean killed;
        Optional<MemberFolderCreator.Joined> joined = Optional.empty();
        /** Whether it submits nothing by itself. */
        boolean quiet;

        private volatile long filledMillis;

        private Member(Path home) {
            this.home = home;
        }

        void start() throws IOException {
            Process started = ChildJvm.of(
                            jvmOptions,
                            classPath,
                            program,
                            List.of(
                                    home.toString(),
                                    operator.toString(),
                                    "round " + rounds++ + ".",
                                    String.valueOf(quiet ? 0 : everyMillis),
                                    String.valueOf(clockAheadMillis)))
                    .redirectError(home.resolve("stderr." + rounds).toFile())
                    .start();
            up = false;
            silent = false;
            killed = false;
            process = Optional.of(started);
            Thread reader = new Thread(() -> read(started), "reader");
            reader.setDaemon(true);
            reader.start();
            reading = Optional.of(reader);
        }

        private void read(Process from) {
            try (BufferedReader lines =
                    new BufferedReader(new InputStreamReader(from.getInputStream(), StandardCharsets.US_ASCII))) {
                String line = lines.readLine();
                while (line != null) {
                    if (line.endsWith(".")) {
                        heard(line.substring(0, line.length() - 1));
                    }
                    line = lines.readLine();
                }
            } catch (IOException e) {
                // killing the process closes the pipe
                if (!killed) {
                    heard("REFUSED reading failed: " + e.getMessage());
                }
            }
        }

        private void heard(String line) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "FINAL" -> {
                    lastFinalDue = Long.parseLong(words[4]);
                    finals.put(
                            words[1],
                            new Final(
                                    Long.parseLong(words[2]),
                                    Long.parseLong(words[3]),
                                    lastFinalDue,
                                    System.currentTimeMillis()));
                }
                case "BUSY" -> {
                    busy = line;
                    busyAt = System.currentTimeMillis();
                }
                case "HEAD" -> head = Optional.of(new Head(Long.parseLong(words[1]), words[2], words[3]));
                case "FILLED" -> filledMillis = Long.parseLong(words[1]);
                case "CHANGED" -> changedAt = Long.parseLong(words[1]);
                case "QUIET" -> silent = true;
                case "UP" -> up = true;
                case "DOWN" -> up = false;
                default -> {
                    synchronized (refused) {
                        refused.add(line);
                    }
                }
            }
        }

        Process process() {
            return process.orElseThrow();
        }

        boolean running() {
            return process.filter(Process::isAlive).isPresent();
        }

        void kill() throws InterruptedException {
            killed = true;
            process().destroyForcibly();
            process().waitFor();
            // after the next start it would take the closed pipe for a failure
            reading.orElseThrow().join();
        }

        /** Sends the signal STOP or CONT. */
        void signal(String name) throws IOException, InterruptedException {
            assertThat(new ProcessBuilder(
                                    "kill", "-" + name, String.valueOf(process().pid()))
                            .start()
                            .waitFor())
                    .isZero();
        }

        Head head() throws InterruptedException {
            head = Optional.empty();
            tell("head");
            await("the head of " + home, () -> head.isPresent());
            return head.orElseThrow();
        }

        /** Submits a change of the validators through this node, and returns the height of its block. */
        long change(long seq, String what) throws InterruptedException {
            changedAt = 0;
            tell("change " + seq + " " + what);
            await(what + " is final", () -> changedAt > 0);
            return changedAt;
        }

        /** Submits this many entries as fast as the network accepts them. Returns the time until all were final, in milliseconds. */
        long fill(int entries, int batch) throws InterruptedException {
            filledMillis = 0;
            tell("fill " + entries + " " + batch);
            while (filledMillis == 0) {
                long before = Electorate.heightOf(this);
                TimeUnit.MILLISECONDS.sleep(500);
                await(
                        home + " is filled above height " + before,
                        () -> filledMillis != 0 || Electorate.heightOf(this) > before);
            }
            return filledMillis;
        }

        /** Waits as long as the height still grows. */
        void awaitHeight(long height) throws InterruptedException {
            long last = -1;
            for (long now = head().height(); now < height; now = head().height()) {
                long before = now;
                if (now == last) {
                    await(home + " gets above height " + before, () -> Electorate.heightOf(this) > before);
                }
                last = now;
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }

        /** Waits for a refusal with these words. On a busy machine a node may miss a running neighbour for a while, and give another reason. */
        String awaitBusy(String words) throws InterruptedException {
            await(home + " refuses with: " + words, () -> busy.contains(words));
            return busy;
        }

        /** The error output of all its processes. */
        String log() {
            StringBuilder all = new StringBuilder();
            try (Stream<Path> files = Files.list(home)) {
                for (Path file : files.filter(f -> f.getFileName().toString().startsWith("stderr."))
                        .toList()) {
                    all.append(Files.readString(file, StandardCharsets.UTF_8));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return all.toString();
        }

        void tell(String line) {
            PrintStream out = new PrintStream(process().getOutputStream(), true, StandardCharsets.US_ASCII);
            out.println(line);
        }

        void stop() throws InterruptedException {
            tell("stop");
            assertThat(process().waitFor(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS))
                    .as("stops in order")
                    .isTrue();
        }

        SegmentBlockStore blocks() {
            return SegmentBlockStore.open(home.resolve("chain"), genesis.chainId());
        }
    }

    /** @param everyMillis interval between two batches of one member */
    Four(Path folder, int n, long everyMillis) throws IOException {
        List<Path> homes = new ArrayList<>();
        for (int i = 1; i <= n; i++) {
            homes.add(folder.resolve("v" + i));
        }
        this.genesis = OwnPorts.network(homes, "four.test/jitrace", 1);
        this.operator = homes.get(0).resolve("operators/op1.seed");
        this.everyMillis = everyMillis;
        this.signers = height -> genesis.validatorSet();
        homes.forEach(home -> members.add(new Member(home)));
    }

    /** Adds a node and tells its address to all others. */
    Member join(Path home) throws IOException {
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(home, members.get(0).home);
        Member member = new Member(home);
        member.joined = Optional.of(joined);
        for (Member other : members) {
            MemberFolderCreator.tell(
                    other.home, joined.vkey().name(), "127.0.0.1", joined.order(), joined.peer(), joined.certificate());
        }
        members.add(member);
        return member;
    }

    /** @param set the validators that must have signed the block of a height */
    void signedBy(LongFunction<ValidatorSet> set) {
        signers = set;
    }

    void startAll() throws IOException, InterruptedException {
        for (Member member : members) {
            member.start();
        }
        for (Member member : members) {
            await(member.home + " is up", () -> member.up);
        }
    }

    static void await(String what, BooleanSupplier there) throws InterruptedException {
        long end = System.nanoTime() + WAIT_MILLIS_MAX * 1_000_000;
        while (!there.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("not in " + WAIT_MILLIS_MAX + " ms: " + what);
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Waits until a batch that was due after now is final. Returns how long that took, in milliseconds. */
    long nextFinal() throws InterruptedException {
        long now = System.currentTimeMillis();
        await("a batch is final", () -> finals.values().stream().anyMatch(f -> f.due() >= now));
        return finals.values().stream()
                        .filter(f -> f.due() >= now)
                        .mapToLong(Final::heardAt)
                        .min()
                        .orElseThrow()
                - now;
    }

    /** The times to finality of all batches that were due in this period, in milliseconds, ascending. */
    long[] lags(long from, long to) {
        return finals.values().stream()
                .filter(f -> f.due() >= from && f.due() < to)
                .mapToLong(Final::millis)
                .sorted()
                .toArray();
    }

    /** Stops the clients. Then all batches must become final, no node may have halted, and all must reach the same height and state root. */
    void endLevel() throws InterruptedException {
        members.forEach(m -> m.tell("quiet"));
        await("all is final", () -> members.stream().allMatch(m -> m.silent));
        await("all are at one height", this::level);
    }

    private boolean level() {
        try {
            Set<Head> heads = new HashSet<>();
            for (Member member : members) {
                heads.add(member.head());
            }
            assertThat(heads)
                    .isNotEmpty()
                    .allSatisfy(head -> assertThat(head.haltReason()).isEqualTo("-"));
            return heads.size() == 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Stops all nodes and compares their logs: the same certified leaves, with every acknowledged batch exactly once. */
    long[] stopAndCheck() throws IOException, InterruptedException {
        for (Member member : members) {
            member.stop();
        }
        synchronized (refused) {
            assertThat(refused).isEmpty();
        }
        Map<String, Long> places = new HashMap<>();
        List<SegmentBlockStore> all = new ArrayList<>();
        members.forEach(m -> all.add(m.blocks()));
        long common = all.stream().mapToLong(SegmentBlockStore::certified).min().orElse(0);
        long longest =
                all.stream().mapToLong(SegmentBlockStore::certified).max().orElse(0);
        SegmentBlockStore first =
                all.stream().filter(b -> b.certified() == longest).findFirst().orElseThrow();
        for (long height = 1; height <= longest; height++) {
            byte[] body = first.body(height);
            for (SegmentBlockStore one : all) {
                if (height <= one.certified()) {
                    assertThat(one.body(height)).as("height " + height).isEqualTo(body);
                    CheckpointCertificate certificate =
                            CheckpointCertificate.parse(one.certificate(height)).orElseThrow();
                    assertThat(certificate.certifiedBy(signers.apply(height))
                                    || settled.stream().anyMatch(certificate::certifiedBy))
                            .isTrue();
                }
            }
            new CertifiedBlock(height, 0, first.firstIndex(height), BlockBody.decode(body), first.certificate(height))
                    .batches()
                    .forEach(b ->
                            assertThat(places.put(b.batchId(), b.firstIndex())).isNull());
        }
        all.forEach(SegmentBlockStore::close);
        finals.forEach((id, told) -> assertThat(places).containsEntry(id, told.index()));
        return new long[] {common, longest, places.size()};
    }

    @Override
    public void close() {
        members.forEach(m -> m.process.ifPresent(Process::destroyForcibly));
    }
}
