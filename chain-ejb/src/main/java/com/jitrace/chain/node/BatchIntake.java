package com.jitrace.chain.node;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.gateway.BatchReceipt;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.time.InstantSource;
import java.util.Optional;

/** Accepts batches into the pool, from clients and from other nodes, and refuses those that no block could include. Thread-safe. */
final class BatchIntake {
    static final long RETRY_MILLIS = 1_000;
    private static final long CLOCK_TOLERANCE_MILLIS = 2_000;

    private final String chainId;
    private final Peers peers;
    private final NodeIdentity identity;
    private final StateStore store;
    private final InstantSource clock;
    private final Ledger ledger;
    private final PendingBatchPool pool;
    private final BatchOutcomeCache outcomes;

    BatchIntake(Node.Parts parts, Ledger ledger, PendingBatchPool pool, BatchOutcomeCache outcomes) {
        this.peers = parts.peers();
        this.chainId = parts.genesis().chainId();
        this.identity = parts.identity();
        this.store = parts.state();
        this.clock = parts.clock();
        this.ledger = ledger;
        this.pool = pool;
        this.outcomes = outcomes;
    }

    /** Accepts a client's batch and returns a receipt. */
    BatchSubmissionResult submit(SignedBatch source) {
        ParsedBatch.Opening opening = ParsedBatch.open(source, chainId);
        if (opening instanceof ParsedBatch.Closed closed) {
            return new BatchSubmissionResult.Refused(closed.refusal());
        }
        ParsedBatch batch = ((ParsedBatch.Opened) opening).batch();
        long now = clock.millis();
        if (isWaiting(batch)) {
            return new BatchSubmissionResult.Accepted(firstReceipt(batch, now));
        }
        Optional<BatchRefusal> refusal = outcomes.refusal(batch.batchId(), now).or(() -> early(batch, now));
        if (refusal.isPresent()) {
            return isFinal(batch)
                    ? new BatchSubmissionResult.Accepted(firstReceipt(batch, now))
                    : new BatchSubmissionResult.Refused(refusal.get());
        }
        BatchReceipt receipt = firstReceipt(batch, now);
        Optional<String> full = enqueue(batch);
        if (full.isPresent()) {
            return new BatchSubmissionResult.Busy(RETRY_MILLIS, full.get());
        }
        return new BatchSubmissionResult.Accepted(receipt);
    }

    /**
     * Accepts a batch from another node. If this node remembers a refusal, it reports and then forgets it, so that the other node can offer the
     * batch again after those on which it depends.
     */
    Optional<BatchRefusal> offered(SignedBatch source) {
        if (pool.opened(source).isPresent()) {
            // Under load each batch is offered several times; reading it again would add to that load.
            return Optional.empty();
        }
        ParsedBatch.Opening opening = ParsedBatch.open(source, chainId);
        if (opening instanceof ParsedBatch.Closed closed) {
            return Optional.of(closed.refusal());
        }
        ParsedBatch batch = ((ParsedBatch.Opened) opening).batch();
        long now = clock.millis();
        if (isWaiting(batch)) {
            return Optional.empty();
        }
        Optional<BatchRefusal> remembered = outcomes.refusal(batch.batchId(), now);
        if (remembered.isPresent()) {
            outcomes.forget(batch.batchId());
        }
        Optional<BatchRefusal> refusal = remembered.or(() -> early(batch, now));
        if (refusal.isEmpty()) {
            // If the pool is full, the other node keeps the batch and offers it again.
            enqueue(batch);
        }
        return refusal.filter(r -> !isFinal(batch));
    }

    /**
     * Returns why there is no room. A final batch is taken out again, because no later block would do that. The store is asked last, since the
     * batch may have become final while it was checked.
     */
    private Optional<String> enqueue(ParsedBatch batch) {
        Optional<String> full = pool.offer(batch);
        if (isFinal(batch)) {
            pool.remove(batch.batchId());
            return Optional.empty();
        }
        return full;
    }

    private boolean isWaiting(ParsedBatch batch) {
        return pool.get(batch.batchId()).isPresent();
    }

    private boolean isFinal(ParsedBatch batch) {
        return store.batch(batch.batchId()).isPresent();
    }

    /** Repeated submissions get the first receipt; receipts are not stored, so a restart leads to a new one. */
    private BatchReceipt firstReceipt(ParsedBatch batch, long now) {
        return outcomes.receipt(batch.batchId())
                .orElseGet(() -> outcomes.remember(
                        identity.receipt(batch.batchId(), batch.header().notAfter(), now)));
    }

    /**
     * Refuses only what no later block could accept. An unknown key may still be introduced by a waiting batch, or by a block that has not arrived
     * here; then the block decides, because a batch that is final elsewhere must not be refused here.
     */
    private Optional<BatchRefusal> early(ParsedBatch batch, long now) {
        long notAfter = batch.header().notAfter();
        if (notAfter < now - CLOCK_TOLERANCE_MILLIS) {
            return Optional.of(new BatchRefusal(RefusalReason.EXPIRED, -1, "notAfter has passed"));
        } else if (notAfter > now + ChainLimits.BATCH_TTL_MILLIS_MAX + CLOCK_TOLERANCE_MILLIS) {
            return Optional.of(new BatchRefusal(RefusalReason.TTL, -1, "notAfter lies more than ten minutes ahead"));
        }
        boolean quiet = pool.isEmpty();
        Ledger.KeyAnswer answer = ledger.keyOf(batch, store.state(), now);
        if (answer instanceof Ledger.KeyRefused) {
            // Blocks in quick succession have times slightly ahead of the clock, so a key of the last block may
            // become active only in a moment.
            answer = ledger.keyOf(batch, store.state(), now + CLOCK_TOLERANCE_MILLIS);
        }
        if (answer instanceof Ledger.KeyFound found) {
            return batch.signedBy(found.key())
                    ? Optional.empty()
                    : Optional.of(new BatchRefusal(RefusalReason.SIGNATURE, -1, "the signature does not verify"));
        }
        return quiet && peers.names().isEmpty()
                ? Optional.of(((Ledger.KeyRefused) answer).refusal())
                : Optional.empty();
    }
}
