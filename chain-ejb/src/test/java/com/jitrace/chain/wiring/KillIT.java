package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real process under load is killed with kill -9. Every acknowledged batch must exist afterwards, exactly once, and the state must equal that of
 * a replay.
 */
@Tag("deep-chain")
class KillIT {
    private static final int KILLS = TestSize.of("kill.kills", 50, 5);
    private static final int LINES_MAX = 150;
    private static final int START_MILLIS_MAX = 3_000;
    private static final int EARLY_EVERY = 5;

    @TempDir
    Path home;

    private final Map<String, Long> acknowledged = new HashMap<>();
    private final Map<String, Integer> found = new HashMap<>();
    private final MemoryState replayed = new MemoryState();
    private ChainTip tip = new ChainTip(0, "", -1, com.jitrace.chain.merkle.MerkleLogFrontier.EMPTY);

    @Test
    void whatWasFinalBeforeAKillIsThereOnceAfterwardsInTheStateOfAReplay() throws Exception {
        long seed = TestSeed.or(20261124);
        Random random = new Random(seed);
        for (int kill = 0; kill < KILLS; kill++) {
            boolean early = kill % EARLY_EVERY == EARLY_EVERY - 1;
            runAndKill(kill, early ? 0 : 1 + random.nextInt(LINES_MAX), random.nextInt(START_MILLIS_MAX));
            try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
                check(opened.node());
            }
        }
        System.out.println("kill -9 (seed " + seed + "): " + KILLS + " kills, " + acknowledged.size()
                + " acknowledged batches, all there once; " + (found.size() - acknowledged.size())
                + " more that nobody had been told of; " + tip.height() + " blocks replayed to the same state root");
    }

    private void check(Node node) throws IOException {
        assertThat(node.head().haltReason()).isEmpty();
        Genesis genesis = node.genesis();
        if (replayed.tip().isEmpty()) {
            StateOverlay start = new StateOverlay(replayed.state());
            Ledger.begin(start, genesis);
            start.seal();
            tip = ChainTip.before(genesis);
            replayed.begin(tip, start);
        }
        if (node.head().height() == 0) {
            return;
        }
        // Blocks that were ordered before the kill may still be certified now, so compare at the height of the
        // published state.
        StateProof proof = node.state("operators");
        replay(node, BlockHeader.parse(proof.blockProof().leaf()).height());
        sameState(proof);
        assertThat(found.values()).isNotEmpty().allMatch(times -> times == 1);
        acknowledged.forEach((batchId, index) -> {
            assertThat(found).containsKey(batchId);
            assertThat(((BatchOutcome.Final) node.outcome(batchId)).firstIndex())
                    .isEqualTo(index);
        });
    }

    private void replay(Node node, long height) {
        BlockValidation succession = new BlockValidation(
                new Ledger(ParsedBatch::signedBy), node.genesis().chainId());
        while (tip.height() < height) {
            CertifiedBlock block = node.blocks(tip.height() + 1, 1).get(0);
            BlockValidation.Result result = succession.judge(tip, replayed.state(), block.leaves());
            assertThat(result).as("height " + block.height()).isInstanceOf(BlockValidation.Valid.class);
            replayed.commit(((BlockValidation.Valid) result).block());
            tip = ((BlockValidation.Valid) result).block().tip();
            block.batches().forEach(b -> found.merge(b.batchId(), 1, Integer::sum));
        }
    }

    /** Checks that the proof from the node's stored tree leads to the root of the replayed state. */
    private void sameState(StateProof proof) {
        Optional<StateMerkleTree.Leaf> end = proof.value()
                .map(v -> new StateMerkleTree.Leaf(StateOverlay.path(proof.key()), StateOverlay.valueHash(v)));
        assertThat(StateMerkleTree.shows(
                        StateMerkleTree.root(replayed.state()),
                        StateOverlay.path(proof.key()),
                        proof.value().map(StateOverlay::valueHash),
                        new StateMerkleTree.Path(proof.path(), end)))
                .isTrue();
    }

    /** @param afterLines kills the process after this many acknowledgements; if 0, {@code afterMillis} after its start instead */
    private void runAndKill(int round, int afterLines, int afterMillis) throws IOException, InterruptedException {
        Process process = ChildJvm.of(KillSubject.class, List.of(home.toString(), String.valueOf(round)))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (afterLines == 0) {
            process.waitFor(afterMillis, TimeUnit.MILLISECONDS);
            process.toHandle().destroyForcibly();
        }
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII))) {
            int seen = 0;
            String line = lines.readLine();
            while (line != null) {
                String[] words = line.split(" ");
                // a line that the kill cut off acknowledges nothing
                if (words.length == 3 && words[2].endsWith(".")) {
                    assertThat(words[0]).isEqualTo("FINAL");
                    acknowledged.put(words[1], Long.parseLong(words[2].substring(0, words[2].length() - 1)));
                    if (++seen == afterLines) {
                        process.toHandle().destroyForcibly();
                    }
                }
                assertThat(words[0]).isNotEqualTo("DOUBT");
                line = lines.readLine();
            }
            assertThat(seen).isGreaterThanOrEqualTo(afterLines);
        } finally {
            process.destroyForcibly();
            process.waitFor();
        }
    }
}
