package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How batches reach the leader. */
class OfferTest extends Cluster {
    @Test
    void aNewLeaderGetsAtOnceWhatTheOldOneDidNotBringIn() throws InterruptedException {
        turns(5);
        submitted("v2", "brand");
        turns(5);
        cut.add("v1");
        SignedBatch lost = submitted("v2", "shop");
        assertThat(offeredTo("v1")).contains(lost);
        turns(1);
        leader = "v3";
        term++;
        SignedBatch behind = submitted("v2", "carrier");
        assertThat(offeredTo("v3")).as("it waits behind the first one").isEmpty();
        turns(1);
        assertThat(offeredTo("v3")).containsExactly(lost, behind);
        turns(30);
        assertThat(isFinal("v3", lost)).isTrue();
        assertThat(isFinal("v3", behind)).isTrue();
    }

    @Test
    void batchesAreSentAgainOnlyWhenTheOldestMakesNoProgress() throws InterruptedException {
        turns(5);
        cut.add("v1");
        List<SignedBatch> batches = Stream.of("brand", "shop", "carrier", "supplier", "repairer", "market")
                .map(name -> submitted("v2", name))
                .toList();
        cut.clear();

        for (SignedBatch batch : batches.subList(0, 4)) {
            member("v1").node().submit(batch);
            turns(5);
            assertThat(isFinal("v2", batch)).isTrue();
        }
        assertThat(offeredTo("v1")).isEqualTo(batches);

        turns(12);
        assertThat(offered).contains(new Offered("v1", batches.subList(4, 6)));
        assertThat(isFinal("v2", batches.getLast())).isTrue();
    }

    @Test
    void aFinalBatchIsAcceptedAgainBeforeAndAfterItsTimeAndDoesNotWait() throws InterruptedException {
        turns(5);
        SignedBatch batch = submitted("v2", "brand");
        turns(5);
        Member follower = member("v2");
        Node.Parts parts = new Node.Parts(
                genesis, follower.node().identity(), follower.blocks, follower.state, follower, follower, follower);
        PendingBatchPool pool = new PendingBatchPool();
        BatchIntake intake = new BatchIntake(parts, new Ledger(ParsedBatch::signedBy), pool, new BatchOutcomeCache());

        for (long later : List.of(0L, 3_600_000L)) {
            now += later;
            assertThat(intake.submit(batch)).isInstanceOf(BatchSubmissionResult.Accepted.class);
            assertThat(intake.offered(batch)).isEmpty();
            assertThat(pool.waiting()).isEmpty();
        }
    }

    @Test
    void aBatchThatBecomesFinalWhileItIsCheckedDoesNotStayInThePool() throws InterruptedException {
        turns(5);
        SignedBatch batch = submitted("v1", "brand");
        Member follower = member("v2");
        StateStore overtaken = (StateStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StateStore.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(follower.state, arguments);
                    turns(3);
                    return answer;
                });
        Node.Parts parts = new Node.Parts(
                genesis, follower.node().identity(), follower.blocks, overtaken, follower, follower, follower);
        PendingBatchPool pool = new PendingBatchPool();

        assertThat(new BatchIntake(parts, new Ledger(ParsedBatch::signedBy), pool, new BatchOutcomeCache())
                        .offered(batch))
                .isEmpty();

        assertThat(isFinal("v2", batch)).isTrue();
        assertThat(pool.waiting()).isEmpty();
    }
}
