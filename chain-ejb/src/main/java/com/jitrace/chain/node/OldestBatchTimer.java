package com.jitrace.chain.node;

import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Measures how long one leader keeps the oldest valid batch of the pool waiting. Not thread-safe. */
final class OldestBatchTimer {
    /** At this interval the other validators get the batch. They forward it to the leader, and so can see for themselves that it is left out. */
    private static final long SHARE_MILLIS = 1_000;

    private static final long WAIT_MILLIS_MAX = 4_000;
    private static final long EXCUSED_WAIT_MILLIS_MAX = 30_000;

    private final PendingBatchPool pool;
    private final BlockPipeline chain;
    private final Peers peers;
    private final Set<String> invalid = new HashSet<>();
    private String batchId = "";
    private long waited;
    private long excusedUntil;
    private long sharedAt;

    OldestBatchTimer(PendingBatchPool pool, BlockPipeline chain, Peers peers) {
        this.pool = pool;
        this.chain = chain;
        this.peers = peers;
    }

    /** The leader had a reason for the time up to now. */
    void excuse() {
        excusedUntil = waited;
    }

    /**
     * Adds time, and returns whether the batch is found overdue now.
     *
     * @param patience multiplies the limits
     */
    boolean isOverdueAfter(long millis, int patience) {
        invalid.removeIf(id -> pool.get(id).isEmpty());
        Optional<ParsedBatch> oldest = pool.oldest(invalid);
        if (oldest.isEmpty()) {
            batchId = "";
            return false;
        }
        ParsedBatch batch = oldest.get();
        if (!batch.batchId().equals(batchId)) {
            // After an invalid batch the next is judged at once, so that many of them cannot hide a valid one for long.
            sharedAt = invalid.contains(batchId) ? -SHARE_MILLIS : 0;
            batchId = batch.batchId();
            waited = 0;
            excusedUntil = 0;
        }
        waited += millis;
        if (waited - sharedAt < SHARE_MILLIS) {
            return false;
        }
        sharedAt = waited;
        if (chain.refusal(batch).isPresent()) {
            invalid.add(batchId);
            return false;
        }
        share(batch);
        return waited - excusedUntil >= WAIT_MILLIS_MAX * patience || waited >= EXCUSED_WAIT_MILLIS_MAX * patience;
    }

    private void share(ParsedBatch batch) {
        PeerMessage.Offer offer = new PeerMessage.Offer(List.of(batch.source()));
        peers.names().stream().filter(chain.setInForce().names()::contains).forEach(name -> peers.send(name, offer));
    }
}
