package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.cli.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The operators of a network of processes. They change the validators and know which of them had to sign each block. */
final class Electorate {
    private static final int NEWEST_BLOCKS = 20;
    private static final long PATIENT_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Four four;
    private final TreeMap<Long, ValidatorSet> sets = new TreeMap<>();
    private long changes;

    Electorate(Four four) {
        this.four = four;
        sets.put(0L, four.genesis.validatorSet());
        four.signedBy(height -> sets.floorEntry(height).getValue());
    }

    long changes() {
        return changes;
    }

    void add(Four.Member clerk, VerificationKey vkey) throws InterruptedException {
        List<VerificationKey> next = new ArrayList<>(sets.lastEntry().getValue().validators());
        next.add(vkey);
        changed(clerk, "add " + vkey.text(), next);
    }

    void remove(Four.Member clerk, String name) throws InterruptedException {
        List<VerificationKey> next = sets.lastEntry().getValue().validators().stream()
                .filter(v -> !v.name().equals(name))
                .toList();
        changed(clerk, "remove " + name, next);
    }

    /** Waits until the change is in force, two blocks later. */
    private void changed(Four.Member clerk, String what, List<VerificationKey> next) throws InterruptedException {
        long height = clerk.change(++changes, what);
        sets.put(height + 2, new ValidatorSet(next));
        Four.await(what + " counts", () -> heightOf(clerk) >= height + 2);
    }

    static long heightOf(Four.Member member) {
        try {
            return member.head().height();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Waits until a new certificate on the first node contains a signature of this key. A validator that always votes last is in no certificate,
     * although it works. So after a while another one is suspended, which makes this signature necessary.
     *
     * @param own the node with this key
     */
    void votes(VerificationKey vkey, Four.Member own) throws IOException, InterruptedException {
        BooleanSupplier signed = () -> signedAbove(vkey, heightOf(four.members.get(0)) - NEWEST_BLOCKS);
        long patient = System.nanoTime() + PATIENT_NANOS;
        Four.await(vkey.name() + " votes or is late", () -> signed.getAsBoolean() || System.nanoTime() > patient);
        if (!signed.getAsBoolean()) {
            List<Four.Member> others =
                    four.members.stream().filter(m -> m != own).toList();
            Four.Member last = others.get(others.size() - 1);
            last.signal("STOP");
            try {
                Four.await(vkey.name() + " votes", signed);
            } finally {
                last.signal("CONT");
            }
        }
    }

    /** Whether the first node has a certificate above this height with a signature of this key. */
    boolean signedAbove(VerificationKey vkey, long above) {
        try (SegmentBlockStore blocks = four.members.get(0).blocks()) {
            for (long height = blocks.certified(); height > Math.max(0, above); height--) {
                CheckpointCertificate certificate =
                        CheckpointCertificate.parse(blocks.certificate(height)).orElseThrow();
                String text = certificate.checkpoint().text();
                if (certificate.lines().stream().anyMatch(line -> line.isOf(vkey, text))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until this node has reached the height that the first one has now. */
    void follows(Four.Member member) throws InterruptedException {
        long height = heightOf(four.members.get(0));
        Four.await(member.home + " follows", () -> heightOf(member) >= height);
    }

    static void wipe(Path home) throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Compares the segment files of all nodes byte by byte. The node that stopped last may have more of them. */
    void assertBitIdentical() throws IOException {
        Path first = four.members.get(0).home.resolve("chain/segments");
        for (Four.Member member : four.members.subList(1, four.members.size())) {
            Path other = member.home.resolve("chain/segments");
            int compared = 0;
            try (Stream<Path> files = Files.list(first)) {
                for (Path file : files.toList()) {
                    Path same = other.resolve(file.getFileName());
                    if (Files.exists(same)) {
                        long differs = Files.mismatch(file, same);
                        assertThat(differs)
                                .as("bytes of " + member.home + ", " + file.getFileName() + " that differ")
                                .satisfiesAnyOf(
                                        at -> assertThat(at).isNegative(),
                                        at -> assertThat(at).isGreaterThanOrEqualTo(written(file, same)));
                        compared++;
                    }
                }
            }
            assertThat(compared).isPositive();
        }
    }

    /** The shorter length of the two files without the reserved zeros at their end. */
    private static long written(Path one, Path other) throws IOException {
        return Math.min(withoutZeros(one), withoutZeros(other));
    }

    private static long withoutZeros(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] == 0) {
            length--;
        }
        return length;
    }

    /**
     * Runs {@code chain.jar verify} on the folders of stopped nodes: blocks, certificates, tiles and stored state against a replay from the
     * genesis.
     */
    static void assertSound(List<Four.Member> members) throws IOException, InterruptedException {
        for (Four.Member member : members) {
            assertThat(verify(member.home)).contains("exit code 0");
        }
    }

    /** The output of the command. */
    static String verify(Path home) throws IOException, InterruptedException {
        Path out = home.resolve("verify.out");
        Process verify = ChildJvm.of(Main.class, List.of("verify", home.toString()))
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        int code = verify.waitFor();
        return Files.readString(out) + "exit code " + code;
    }
}
