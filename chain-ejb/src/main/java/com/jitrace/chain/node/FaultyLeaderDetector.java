package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.gateway.LeaderFault;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.propose.PendingBatchPool;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Complains about a faulty leader, and has the ordering shun those that the validators put out. One thread calls {@link #tick}. */
final class FaultyLeaderDetector {
    private static final System.Logger LOG = System.getLogger(FaultyLeaderDetector.class.getName());
    /** A longer pause between two ticks was this node's own, and is not held against the leader. */
    private static final long TICK_MILLIS_MAX = 200;
    /** Two status messages are missing. A leader cannot make a block final without the validators that fell silent. */
    private static final long SILENCE_MILLIS_MAX = 2_500;

    private static final long REPEAT_MILLIS = 1_000;
    private static final int REPEATS = 5;
    /** Raft may be unable to elect another leader; a suspected one is then better than none. */
    private static final long LEADERLESS_MILLIS_MAX = 15_000;

    private static final int PATIENCE_MAX = 16;

    private record Failure(long term, LeaderFault fault) {}

    private final Node.Parts parts;
    private final String self;
    private final BlockPipeline chain;
    private final PendingBatchPool pool;
    private final PeerStates states;
    private final ShunnedLeaders shunned;
    private final AtomicReference<Optional<Failure>> failure = new AtomicReference<>(Optional.empty());
    private final AtomicBoolean busy = new AtomicBoolean();
    /** Doubles with each leader that is put out without a block, because the block may just take that long on every machine. */
    private final AtomicInteger patience = new AtomicInteger(1);

    private volatile Set<String> barred = Set.of();
    private String leader = "";
    private long heightAtElection;
    private OldestBatchTimer oldest;
    private Optional<PeerMessage.Complaint> complaint = Optional.empty();
    private int repeatsLeft;
    private long complainedAt;
    private long tickedAt;
    private long leaderlessMillis;

    FaultyLeaderDetector(
            Node.Parts parts, BlockPipeline chain, PendingBatchPool pool, PeerStates states, ShunnedLeaders shunned) {
        this.parts = parts;
        this.self = parts.identity().name();
        this.chain = chain;
        this.pool = pool;
        this.states = states;
        this.shunned = shunned;
        this.oldest = new OldestBatchTimer(pool, chain, parts.peers());
    }

    /** Reports a wrong proposal of the leader of this term. */
    void failed(long term, LeaderFault fault) {
        failure.updateAndGet(
                first -> first.filter(f -> f.term() >= term).or(() -> Optional.of(new Failure(term, fault))));
    }

    void certified(ExecutedBlock block) {
        patience.set(1);
        if (block.halfFull()) {
            busy.set(true);
        }
    }

    boolean shuns(String name) {
        return barred.contains(name);
    }

    void tick() {
        if (chain.haltReason().isPresent()) {
            return;
        }
        long now = parts.clock().millis();
        long elapsed = Math.clamp(now - tickedAt, 0, TICK_MILLIS_MAX);
        tickedAt = now;
        ValidatorSet set = chain.setInForce();
        long term = parts.ordering().term();
        Optional<String> present = parts.ordering().leader().filter(name -> !shuns(name));
        leaderlessMillis = present.isPresent() || !chain.member() ? 0 : leaderlessMillis + elapsed;
        // The term is read twice, so that no leader is blamed for the one before it.
        if (present.isPresent() && set.faulty() > 0 && term == parts.ordering().term()) {
            follow(present.get());
            if (chain.member() && !leader.equals(self)) {
                fault(term, set, elapsed, now).ifPresent(this::complain);
            }
        }
        repeatComplaint(now);
        if (set.faulty() > 0) {
            decide(set, now);
        }
        bar(set, now);
    }

    private void follow(String name) {
        if (!name.equals(leader)) {
            leader = name;
            heightAtElection = chain.tip().height();
            oldest = new OldestBatchTimer(pool, chain, parts.peers());
        }
    }

    private Optional<LeaderFault> fault(long term, ValidatorSet set, long elapsed, long now) {
        Optional<Failure> seen = failure.getAndSet(Optional.empty()).filter(f -> f.term() == term);
        long differing = chain.comparison().differing(term, set);
        if (seen.isPresent()) {
            return seen.map(Failure::fault);
        } else if (differing > set.faulty()) {
            return Optional.of(LeaderFault.TWO_BLOCKS);
        } else if (!hearsQuorumWithout(Set.of(leader), set, now - SILENCE_MILLIS_MAX) || isBehind(set, now)) {
            oldest.excuse();
            return Optional.empty();
        }
        if (busy.getAndSet(false) || maySearch(set)) {
            oldest.excuse();
        }
        return oldest.isOverdueAfter(elapsed, patience.get())
                ? Optional.of(differing > 0 ? LeaderFault.TWO_BLOCKS : LeaderFault.BATCH_LEFT_OUT)
                : Optional.empty();
    }

    private boolean hearsQuorumWithout(Set<String> names, ValidatorSet set, long since) {
        return Stream.concat(Stream.of(self), states.heardSince(since).stream())
                        .filter(name -> set.named(name).isPresent() && !names.contains(name))
                        .count()
                >= set.quorum();
    }

    /** The batch may be in a block that this node does not have yet. */
    private boolean isBehind(ValidatorSet set, long now) {
        return states.above(chain.tip().height() + 1, now - SILENCE_MILLIS_MAX).stream()
                        .filter(name -> set.named(name).isPresent())
                        .count()
                > set.faulty();
    }

    /** A new leader must first ask for a block that another validator says it voted for. */
    private boolean maySearch(ValidatorSet set) {
        ChainTip tip = chain.tip();
        return tip.height() == heightAtElection
                && !states.votes(
                                set.names().stream()
                                        .filter(name -> !name.equals(leader))
                                        .toList(),
                                tip.log().size())
                        .isEmpty();
    }

    private void complain(LeaderFault fault) {
        if (repeatsLeft == 0 || complaint.filter(c -> c.leader().equals(leader)).isEmpty()) {
            LOG.log(Level.WARNING, "{0} asks for another leader: {1} {2}", self, leader, fault.words());
            complaint = Optional.of(new PeerMessage.Complaint(leader, fault));
            complainedAt = 0;
        }
        repeatsLeft = REPEATS;
    }

    private void repeatComplaint(long now) {
        if (complaint.isPresent() && repeatsLeft > 0 && PeerQueryScheduler.isPast(now, complainedAt, REPEAT_MILLIS)) {
            repeatsLeft--;
            complainedAt = now;
            shunned.hear(self, complaint.get(), now);
            parts.peers().sendToAll(complaint.get());
        }
    }

    private void decide(ValidatorSet set, long now) {
        // A node that only follows does not know the leader, but its operators must be told too.
        for (String name : chain.member() ? Set.of(leader) : shunned.newlyAccused(now)) {
            shunned.decide(name, set, now).ifPresent(this::putOut);
        }
    }

    private void putOut(PeerMessage.Complaint decided) {
        LOG.log(
                Level.WARNING,
                "the validators shun their leader {0}: it {1}",
                decided.leader(),
                decided.fault().words());
        patience.updateAndGet(times -> Math.min(2 * times, PATIENCE_MAX));
        states.forgetVote(decided.leader());
        if (chain.member() && !decided.leader().equals(self)) {
            // A dishonest validator may have sent its complaint to this node alone.
            complain(decided.fault());
        }
    }

    private void bar(ValidatorSet set, long now) {
        if (leaderlessMillis >= LEADERLESS_MILLIS_MAX) {
            shunned.lift();
        }
        Set<String> names = shunned.barred(now);
        barred = hearsQuorumWithout(names, set, now - PeerStates.SILENCE_MILLIS_MAX) ? names : Set.of();
        parts.ordering().shun(barred);
    }
}
