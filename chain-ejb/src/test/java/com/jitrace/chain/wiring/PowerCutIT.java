package com.jitrace.chain.wiring;

import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Raft's log is torn as by a power cut, again and again. The node starts each time without a hand, and what was final stays. Raft's files are those
 * of the running node, because an orderly stop would write a snapshot and leave nothing to recover.
 */
@Tag("deep-chain")
class PowerCutIT {
    private static final int CUTS = TestSize.of("powercut.cuts", 200, 8);
    private static final int ENTRIES_MAX = 60;
    private static final int SECTOR_BYTES = 512;
    private static final int HEADER_BYTES = 8;
    private static final long FINAL_MILLIS_MAX = 120_000;

    @TempDir
    Path home;

    private final Map<String, Long> acknowledged = new HashMap<>();

    @Test
    void aTornRaftLogIsRepairedByTheNodeAndNothingFinalIsMissing() throws Exception {
        long seed = TestSeed.or(20261223);
        Random random = new Random(seed);
        for (int cut = 0; cut <= CUTS; cut++) {
            String place = "seed " + seed + ", cut " + cut;
            try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
                Node node = opened.node();
                assertThat(node.head().haltReason()).as(place).isEmpty();
                acknowledged.forEach((batchId, index) -> assertThat(node.outcome(batchId))
                        .as(place)
                        .isInstanceOfSatisfying(
                                BatchOutcome.Final.class,
                                f -> assertThat(f.firstIndex()).isEqualTo(index)));
                record(node, "round " + cut, 1 + random.nextInt(ENTRIES_MAX), place);
                copy(home.resolve("chain/ratis"), home.resolve("running"));
            }
            delete(home.resolve("chain/ratis"));
            Files.move(home.resolve("running"), home.resolve("chain/ratis"));
            tear(random);
        }
    }

    private void record(Node node, String round, int count, String place) throws IOException, InterruptedException {
        SecretKey operator = KeySeedFile.read(home.resolve("operators/op1.seed"));
        List<Statement> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(GovernanceOperatorSet.sign(
                    party(round + " party " + i), node.genesis().chainId(), "op1", operator));
        }
        String author = round + " party 0";
        SignedBatch batch = new BatchSigner(node.genesis().chainId(), id(author), id(author + " key"), key(author))
                .sign(id("nonce " + author), System.currentTimeMillis() + 300_000, entries);
        assertThat(node.submit(batch)).as(place).isInstanceOf(BatchSubmissionResult.Accepted.class);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FINAL_MILLIS_MAX);
        while (!(node.outcome(batch.batchId()) instanceof BatchOutcome.Final) && System.nanoTime() < end) {
            node.awaitBlockAfter(node.head().height(), 20);
        }
        assertThat(node.outcome(batch.batchId())).as(place).isInstanceOf(BatchOutcome.Final.class);
        acknowledged.put(batch.batchId(), ((BatchOutcome.Final) node.outcome(batch.batchId())).firstIndex());
    }

    /** Copies files that are in use: Raft may rename or delete one meanwhile. */
    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(to.resolve(from.relativize(folder)));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!file.toString().endsWith(".tmp")) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Cuts the file, or leaves zeros from a place on, or loses single sectors behind it. */
    private void tear(Random random) throws IOException {
        Path file = openLog();
        byte[] log = Files.readAllBytes(file);
        int written = log.length;
        while (written > 0 && log[written - 1] == 0) {
            written--;
        }
        int place = random.nextInt(written);
        switch (random.nextInt(3)) {
            case 0 -> Files.write(file, Arrays.copyOf(log, place));
            case 1 -> {
                Arrays.fill(log, place, written, (byte) 0);
                Files.write(file, log);
            }
            default -> {
                int first = place / SECTOR_BYTES * SECTOR_BYTES;
                Arrays.fill(log, first, Math.min(written, first + SECTOR_BYTES), (byte) 0);
                for (int at = first; at < written; at += SECTOR_BYTES) {
                    if (random.nextBoolean()) {
                        Arrays.fill(log, at, Math.min(written, at + SECTOR_BYTES), (byte) 0);
                    }
                }
                Files.write(file, log);
            }
        }
    }

    private Path openLog() throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("chain/ratis"))) {
            List<Path> open = all.filter(f -> f.getFileName().toString().startsWith("log_inprogress_"))
                    .toList();
            assertThat(open).hasSize(1);
            assertThat(Files.size(open.get(0))).isGreaterThan(HEADER_BYTES);
            return open.get(0);
        }
    }
}
