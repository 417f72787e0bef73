package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names in the log what the oldest batch or the next block waits for, once that takes long. One thread calls {@link #tick}. */
final class FinalityLongWaitLog {
    private static final System.Logger LOG = System.getLogger(FinalityLongWaitLog.class.getName());
    private static final long LONG_MILLIS = 5_000;
    private static final long REPEAT_MILLIS = 30_000;

    /** How long the same thing has been waiting. */
    private static final class Wait {
        private Optional<?> subject = Optional.empty();
        private long since;

        private long millis(Optional<?> waiting, long now) {
            if (waiting.isEmpty() || !waiting.equals(subject) || now < since) {
                subject = waiting;
                since = now;
            }
            return now - since;
        }
    }

    private final Node.Parts parts;
    private final BlockPipeline chain;
    private final PendingBatchPool pool;
    private final PeerStates states;
    private final Wait ofBatch = new Wait();
    private final Wait ofBlock = new Wait();
    private long loggedAt = Long.MIN_VALUE / 2;
    private volatile long overdueHeight;

    FinalityLongWaitLog(Node.Parts parts, BlockPipeline chain, PendingBatchPool pool, PeerStates states) {
        this.parts = parts;
        this.chain = chain;
        this.pool = pool;
        this.states = states;
    }

    void tick() {
        long now = parts.clock().millis();
        long next = chain.tip().height() + 1;
        Optional<String> oldest = pool.oldest(Set.of()).map(ParsedBatch::batchId);
        boolean due = oldest.isPresent() || chain.waiting().isPresent() || isProposed(next);
        long blockMillis = ofBlock.millis(due ? Optional.of(next) : Optional.empty(), now);
        long millis = Math.max(blockMillis, ofBatch.millis(oldest, now));
        overdueHeight = blockMillis >= LONG_MILLIS ? next : 0;
        if (millis >= LONG_MILLIS
                && chain.haltReason().isEmpty()
                && PeerQueryScheduler.isPast(now, loggedAt, REPEAT_MILLIS)) {
            loggedAt = now;
            LOG.log(
                    Level.INFO,
                    parts.identity().name() + ": " + (millis > blockMillis ? "a batch" : "block " + next)
                            + " is not final after " + millis / 1_000 + " s; it waits for " + cause(next, now)
                            + " (batches in the pool: " + pool.fill().batches() + ")");
        }
    }

    boolean isBlockOverdue() {
        return overdueHeight > chain.tip().height();
    }

    private boolean isProposed(long height) {
        return chain.comparison().message(height).isPresent();
    }

    /** Completes the words "waits for". */
    private String cause(long next, long now) {
        ValidatorSet set = chain.setInForce();
        List<String> ahead = states.above(next - 1, now - PeerStates.SILENCE_MILLIS_MAX);
        if (!ahead.isEmpty()) {
            return "this node to fetch the newer blocks of " + String.join(", ", ahead);
        } else if (!chain.alone() && !chain.isCaughtUp()) {
            return "a quorum to answer after this node's start";
        } else if (chain.waiting().isPresent()) {
            return set.quorum() + " votes; none has come from " + String.join(", ", withoutVote(set));
        } else if (chain.comparison().held().isPresent()) {
            return set.quorum() + " validators to confirm that they got the block; these have not: "
                    + String.join(", ", chain.comparison().unconfirmed(set));
        }
        Optional<String> leader = parts.ordering().leader();
        if (leader.isEmpty()) {
            return chain.member() ? "Raft to elect a leader" : "the validators, to which this node forwards it";
        }
        return isProposed(next)
                ? "Raft to order the proposal of " + leader.get()
                : "the leader " + leader.get() + " to take it from the pool and propose it";
    }

    private List<String> withoutVote(ValidatorSet set) {
        long size = chain.tip().log().size();
        return set.names().stream()
                .filter(name -> !name.equals(parts.identity().name())
                        && states.votes(List.of(name), size).isEmpty())
                .sorted()
                .toList();
    }
}
