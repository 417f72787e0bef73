package com.jitrace.chain.adapter.http;

import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.KeySeedFile;
import com.jitrace.chain.wiring.NodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain of some megabytes, read by anybody. */
@Tag("deep-chain")
class LargeAnswersIT {
    private static final int LARGE_BLOCKS = 6;
    private static final int ENTRIES = 900;
    private static final int ANSWER_BYTES_MAX = 2 << 20;

    @TempDir
    static Path home;

    private static ChainNode opened;

    @BeforeAll
    static void aChainWithLargeBlocks() throws Exception {
        opened = ChainNode.open(NodeSettings.at(home));
        Node node = opened.node();
        SecretKey operator = KeySeedFile.read(home.resolve("operators/op1.seed"));
        for (int block = 0; block < LARGE_BLOCKS; block++) {
            List<Statement> parties = new ArrayList<>();
            for (int i = 0; i < ENTRIES; i++) {
                parties.add(GovernanceOperatorSet.sign(
                        party("party " + block + " " + i), node.genesis().chainId(), "op1", operator));
            }
            String author = "party " + block + " 0";
            SignedBatch batch = new BatchSigner(node.genesis().chainId(), id(author), id(author + " key"), key(author))
                    .sign(id("nonce " + block), System.currentTimeMillis() + 300_000, parties);
            assertThat(node.submit(batch)).isInstanceOf(BatchSubmissionResult.Accepted.class);
            while (node.outcome(batch.batchId()) instanceof BatchOutcome.Waiting) {
                node.awaitBlockAfter(node.head().height(), 20);
            }
            assertThat(node.outcome(batch.batchId())).isInstanceOf(BatchOutcome.Final.class);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        opened.close();
    }

    private static CanonicalJson feed(ChainHttpApi reads, long from) {
        HttpAnswer answer = reads.answer("GET", "/chain/blocks", "from=" + from);
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.body().length).isLessThan(ANSWER_BYTES_MAX);
        return CanonicalJson.parse(answer.body());
    }

    @Test
    void aListOfLargeBlocksIsShortAndGoesOnAtNext() {
        ChainHttpApi reads = new ChainHttpApi(opened.node());
        List<CertifiedBlock> expected = opened.node().blocks(1, 100);
        List<Json> seen = new ArrayList<>();
        int answers = 0;
        long from = 1;
        List<Json> blocks = ((Json.Array) feed(reads, from).get("blocks").orElseThrow()).values();
        while (!blocks.isEmpty()) {
            answers++;
            seen.addAll(blocks);
            from = feed(reads, from).whole("next");
            blocks = ((Json.Array) feed(reads, from).get("blocks").orElseThrow()).values();
        }
        assertThat(answers).isGreaterThan(1);
        assertThat(feed(reads, from).whole("next")).isEqualTo(from);
        assertThat(seen).hasSameSizeAs(expected);
        for (int i = 0; i < seen.size(); i++) {
            CertifiedBlock block = expected.get(i);
            assertThat(seen.get(i))
                    .isEqualTo(CanonicalJson.EMPTY
                            .with(
                                    "block",
                                    CanonicalJson.parse(
                                            block.leaves().get(block.leaves().size() - 1)))
                            .with("body", Base64.getEncoder().encodeToString(BlockBody.encode(block.leaves())))
                            .with("certificate", block.certificate())
                            .with("firstIndex", block.firstIndex())
                            .with("height", block.height()));
        }
    }

    @Test
    void oneMoreLargeAnswerThanThereArePlacesForIsToldToAskAgain() {
        Semaphore places = new Semaphore(1);
        ChainHttpApi reads = new ChainHttpApi(opened.node(), ChainReadAccess.ANYBODY, places);
        while (opened.node().checkpoint().isEmpty()) {
            Thread.onSpinWait();
        }
        List<String> large = List.of("/chain/blocks", "/chain/blocks/1", "/chain/tile/entries/000.p/1");
        places.acquireUninterruptibly();
        for (String path : large) {
            HttpAnswer busy = reads.answer("GET", path, "from=1");
            assertThat(busy.status()).as(path).isEqualTo(503);
            assertThat(busy.headers()).as(path).containsEntry("Retry-After", "2");
        }
        assertThat(reads.answer("GET", "/chain/checkpoint", "").status()).isEqualTo(200);
        places.release();
        for (String path : large) {
            assertThat(reads.answer("GET", path, "from=1").status()).as(path).isEqualTo(200);
        }
        assertThat(places.availablePermits()).isEqualTo(1);
    }
}
