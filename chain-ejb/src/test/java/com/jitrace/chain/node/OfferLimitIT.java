package com.jitrace.chain.node;

import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How much is sent to the leader at once. Reaching the limit takes megabytes of signed entries. */
@Tag("deep-chain")
@Tag("computing")
class OfferLimitIT extends Cluster {
    private static final int PRODUCTS = 100;

    private SignedBatch products(int number) {
        List<Statement> products = IntStream.range(0, PRODUCTS)
                .<Statement>mapToObj(i -> new ProductStatement(
                        id("p " + number + " " + i), Optional.empty(), Optional.empty(), hash("p " + number + " " + i)))
                .toList();
        return new BatchSigner(genesis.chainId(), id("brand"), id("brand key"), key("brand"))
                .sign(id("nonce of " + number), now + 300_000, products);
    }

    private static long bytes(List<SignedBatch> batches) {
        return batches.stream().mapToLong(SignedBatch::bytes).sum();
    }

    /** If a leader had no room for a batch in the middle, the batches that depend on it would be refused. */
    @Test
    void noMoreIsUnderWayThanTheLeaderHasRoomForAndNothingOvertakes() throws InterruptedException {
        turns(5);
        submitted("v2", "brand");
        turns(5);
        offered.clear();
        List<SignedBatch> sent = new ArrayList<>();
        while (bytes(sent) <= PendingBatchPool.AUTHOR_BYTES_MAX * 5 / 8) {
            SignedBatch batch = products(sent.size());
            assertThat(member("v2").node().submit(batch)).isInstanceOf(BatchSubmissionResult.Accepted.class);
            sent.add(batch);
        }
        List<SignedBatch> first = offeredTo("v1");
        assertThat(first).isEqualTo(sent.subList(0, first.size()));
        assertThat(bytes(first))
                .isLessThanOrEqualTo(PendingBatchPool.AUTHOR_BYTES_MAX / 2)
                .isGreaterThan(
                        PendingBatchPool.AUTHOR_BYTES_MAX / 2 - 2 * first.get(0).bytes());
        turns(4);
        List<SignedBatch> later = offeredTo("v1");
        assertThat(isFinal("v2", first.get(0))).isTrue();
        assertThat(later.size()).isGreaterThan(first.size());
        assertThat(later).isEqualTo(sent.subList(0, later.size()));
    }
}
