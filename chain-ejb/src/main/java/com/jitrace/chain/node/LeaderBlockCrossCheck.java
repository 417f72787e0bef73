package com.jitrace.chain.node;

import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.propose.BlockProposal;
import com.jitrace.chain.validator.VoteTracker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the block that this node got from the leader with those that the others got. A vote cannot be taken back, so a leader that sent
 * different blocks could otherwise split the votes for good. Nothing here is signed or stored: it decides when a node votes, never what is final.
 */
final class LeaderBlockCrossCheck {
    /** As many as the votes that are kept of a validator. */
    private static final int KEPT_OF_EACH = 4;

    /** An ordered, valid block that this node has not voted for yet. */
    record Held(BlockProposal proposal, ExecutedBlock block, CheckpointText text) {}

    private record Own(BlockProposal proposal, PeerMessage.Received message) {}

    private final String self;
    private final Map<String, Deque<PeerMessage.Received>> others = new HashMap<>();
    private Optional<Own> own = Optional.empty();
    private Optional<Held> held = Optional.empty();

    LeaderBlockCrossCheck(String self) {
        this.self = self;
    }

    /** Stands by this proposal if it is the first of its term for the next height. Returns whether it is. */
    synchronized boolean receive(BlockProposal next) {
        if (at(next.height()).filter(o -> o.proposal().term() >= next.term()).isPresent()) {
            return false;
        }
        own = Optional.of(new Own(
                next,
                PeerMessage.Received.of(next.term(), next.height(), next.body().bytes())));
        return true;
    }

    private Optional<Own> at(long height) {
        return own.filter(o -> o.proposal().height() == height);
    }

    /** The proposal that this node stands by. */
    synchronized Optional<BlockProposal> first(long term, long height) {
        return at(height).map(Own::proposal).filter(p -> p.term() == term);
    }

    /** Whether the same leader has proposed another block for this height before. */
    boolean isSecond(BlockProposal proposal) {
        return first(proposal.term(), proposal.height())
                .filter(p -> !p.hasBodyOf(proposal))
                .isPresent();
    }

    /** What this node tells the others about this height. */
    synchronized Optional<PeerMessage.Received> message(long height) {
        return at(height).map(Own::message);
    }

    synchronized void hear(String from, PeerMessage.Received received) {
        Deque<PeerMessage.Received> kept = of(from);
        if (!kept.contains(received)) {
            kept.addLast(received);
        }
        if (kept.size() > KEPT_OF_EACH) {
            kept.removeFirst();
        }
    }

    private Deque<PeerMessage.Received> of(String name) {
        return others.computeIfAbsent(name, n -> new ArrayDeque<>());
    }

    synchronized void hold(Held ordered) {
        if (held.filter(h -> h.proposal().term() > ordered.proposal().term()).isEmpty()) {
            held = Optional.of(ordered);
        }
    }

    /** The block that was ordered last for the next height. */
    synchronized Optional<Held> held() {
        return held;
    }

    /** Call this when the next height is certified. */
    synchronized void release() {
        held = Optional.empty();
    }

    /** The held block, if a quorum got it from the leader of this term or has voted for it. */
    synchronized Optional<Held> confirmed(long term, ValidatorSet set, VoteTracker votes) {
        if (own.isEmpty() || held.isEmpty()) {
            return Optional.empty();
        }
        Own mine = own.get();
        Held block = held.get();
        long same = set.validators().stream()
                .filter(v ->
                        v.name().equals(self) || of(v.name()).contains(mine.message()) || votes.claims(v, block.text()))
                .count();
        boolean present = mine.proposal().term() == term && mine.proposal().hasBodyOf(block.proposal());
        return present && same >= set.quorum() ? held : Optional.empty();
    }

    /** The other validators that have not said that they got the same block as this node. */
    synchronized List<String> unconfirmed(ValidatorSet set) {
        return set.names().stream()
                .filter(name -> !name.equals(self)
                        && own.filter(mine -> of(name).contains(mine.message())).isEmpty())
                .sorted()
                .toList();
    }

    /** How many validators say that they got another block than this node from the leader of this term. */
    synchronized long differing(long term, ValidatorSet set) {
        return own.map(Own::message)
                .filter(mine -> mine.term() == term)
                .map(mine -> set.validators().stream()
                        .filter(v -> of(v.name()).stream().anyMatch(its -> contradict(mine, its)))
                        .count())
                .orElse(0L);
    }

    private static boolean contradict(PeerMessage.Received one, PeerMessage.Received other) {
        return one.term() == other.term()
                && one.height() == other.height()
                && !one.hash().equals(other.hash());
    }
}
