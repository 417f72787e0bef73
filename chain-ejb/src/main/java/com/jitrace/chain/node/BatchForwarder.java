package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends the batches that this node accepted to the leader, which makes the blocks, and accepts batches that other nodes forward. */
final class BatchForwarder {
    private static final long OFFER_MILLIS = 1_000;
    private static final int OFFER_BYTES_MAX = 1 << 20;
    /**
     * Half of what a leader stores for one author. With more on the way, the leader could run out of room for one batch and then accept a later
     * one, which would change their order.
     */
    private static final long UNDER_WAY_BYTES_MAX = PendingBatchPool.AUTHOR_BYTES_MAX / 2;

    private final Node.Parts parts;
    private final BlockPipeline chain;
    private final PendingBatchPool pool;
    private final BatchOutcomeCache outcomes;
    private final BatchIntake intake;
    private final PeerQueryScheduler questions;
    private final Peers peers;
    private final PeerStates states;
    private final InstantSource clock;
    private final String self;
    private final Map<String, Long> offered = new HashMap<>();
    private Optional<String> offeredTo = Optional.empty();
    /** Bytes that were sent to the leader and are neither final nor refused. */
    private long underWay;
    /** Whether a batch waits that was not sent to the leader yet. */
    private boolean behind;

    private String oldest = "";
    private long oldestSince;
    private boolean stuck;

    BatchForwarder(
            Node.Parts parts,
            BlockPipeline chain,
            PendingBatchPool pool,
            BatchOutcomeCache outcomes,
            BatchIntake intake,
            PeerQueryScheduler questions,
            PeerStates states) {
        this.states = states;
        this.parts = parts;
        this.chain = chain;
        this.pool = pool;
        this.outcomes = outcomes;
        this.intake = intake;
        this.questions = questions;
        this.peers = parts.peers();
        this.clock = parts.clock();
        this.self = parts.identity().name();
    }

    /** Forwards a client's batch to the leader at once, unless earlier batches still have to be sent. */
    synchronized void offer(String batchId, SignedBatch batch) {
        if (peers.names().isEmpty()) {
            return;
        }
        Optional<String> leader = leader().filter(l -> !l.equals(self));
        behind |= leader.isEmpty() || !leader.equals(offeredTo) || underWay + batch.bytes() > UNDER_WAY_BYTES_MAX;
        if (!behind && offered.putIfAbsent(batchId, clock.millis()) == null) {
            underWay += batch.bytes();
            leader.ifPresent(l -> peers.send(l, new PeerMessage.Offer(List.of(batch))));
        }
    }

    /**
     * Sends waiting batches to the leader in the order of their arrival, never more than it has room for. A new leader gets them at once, the same
     * leader again every second while the oldest one makes no progress.
     */
    synchronized void offerWaiting() {
        List<ParsedBatch> waiting = pool.waiting();
        expire(waiting);
        long now = clock.millis();
        stuck = isStuck(waiting, now);
        Optional<String> leader = leader().filter(l -> !l.equals(self));
        if (!leader.equals(offeredTo)) {
            offered.clear();
            offeredTo = leader;
        }
        offered.keySet().removeIf(id -> pool.get(id).isEmpty());
        underWay = 0;
        behind = leader.isEmpty();
        List<SignedBatch> due = new ArrayList<>();
        for (ParsedBatch batch : waiting) {
            if (behind) {
                break;
            } else if (underWay + batch.bytes() > UNDER_WAY_BYTES_MAX) {
                behind = true;
            } else {
                underWay += batch.bytes();
                if (isDue(batch.batchId(), now)) {
                    due.add(batch.source());
                }
            }
        }
        leader.ifPresent(l -> send(l, due));
    }

    /** Whether the same batch has been the oldest for a second. A leader that works through a long queue has lost nothing, and has enough to do. */
    private boolean isStuck(List<ParsedBatch> waiting, long now) {
        String first = waiting.isEmpty() ? "" : waiting.getFirst().batchId();
        if (!first.equals(oldest)) {
            oldest = first;
            oldestSince = now;
        }
        return !waiting.isEmpty() && PeerQueryScheduler.isPast(now, oldestSince, OFFER_MILLIS);
    }

    private boolean isDue(String batchId, long now) {
        Long sent = offered.get(batchId);
        if (sent != null && !(stuck && PeerQueryScheduler.isPast(now, sent, OFFER_MILLIS))) {
            return false;
        }
        offered.put(batchId, now);
        return true;
    }

    private void send(String leader, List<SignedBatch> due) {
        int from = 0;
        while (from < due.size()) {
            int end = from;
            long bytes = 0;
            while (end < due.size() && (end == from || bytes + due.get(end).bytes() <= OFFER_BYTES_MAX)) {
                bytes += due.get(end++).bytes();
            }
            peers.send(leader, new PeerMessage.Offer(due.subList(from, end)));
            from = end;
        }
    }

    /**
     * The leader, or another validator if this node is none and the leader that it knows does not answer: a listener may have missed an election.
     * Validators forward batches, too.
     */
    private Optional<String> leader() {
        List<String> reached = peers.names();
        Optional<String> known = parts.ordering().leader().filter(l -> l.equals(self) || reached.contains(l));
        if (chain.member()) {
            return known;
        }
        List<String> heard = states.heardSince(clock.millis() - PeerStates.SILENCE_MILLIS_MAX);
        if (known.filter(l -> l.equals(self) || (!stuck && heard.contains(l))).isPresent()) {
            return known;
        }
        List<String> validators =
                reached.stream().filter(chain.setInForce().names()::contains).toList();
        return validators.isEmpty() ? known : Optional.of(questions.next(validators));
    }

    /** Removes batches that can no longer be included: a certified block is later than their notAfter, and they are in no block. */
    private void expire(List<ParsedBatch> waiting) {
        ChainTip tip = chain.tip();
        for (ParsedBatch batch : waiting) {
            if (batch.header().notAfter() < tip.time()
                    && parts.state().batch(batch.batchId()).isEmpty()) {
                chain.refusal(batch).ifPresent(refusal -> refuse(batch, refusal));
            }
        }
    }

    private void refuse(ParsedBatch batch, BatchRefusal refusal) {
        outcomes.refuse(batch.batchId(), refusal, batch.header().notAfter());
        pool.remove(batch.batchId());
    }

    /** Accepts batches that another node forwards, and answers with the refused ones. */
    void take(String from, PeerMessage.Offer offer) {
        Map<String, BatchRefusal> refusals = new HashMap<>();
        for (SignedBatch batch : offer.batches()) {
            intake.offered(batch).ifPresent(refusal -> refusals.put(batch.batchId(), refusal));
        }
        if (!refusals.isEmpty()) {
            peers.send(from, new PeerMessage.Answers(refusals));
        }
    }

    /**
     * Another node refused this batch. Its word is not trusted: the batch is only removed if this node would refuse it too, and if no earlier batch
     * of the author waits on which it may depend.
     */
    void refusedElsewhere(String batchId) {
        pool.get(batchId)
                .filter(pool::isFirstOfItsAuthor)
                .ifPresent(batch -> chain.refusal(batch).ifPresent(refusal -> refuse(batch, refusal)));
    }
}
