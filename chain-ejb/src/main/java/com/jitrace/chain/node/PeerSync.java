package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.gateway.SigningState;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.validator.Vote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Exchanges messages with the other nodes: sends this node's status, receives votes, and fetches and delivers missing blocks. */
final class PeerSync implements Runnable, Peers.Listener {
    private static final System.Logger LOG = System.getLogger(PeerSync.class.getName());
    private static final long TICK_MILLIS = 100;
    private static final long STANDING_MILLIS = 1_000;
    private static final int BLOCKS_MAX = 500;
    private static final int BLOCKS_BYTES_MAX = 4 << 20;

    private final Node.Parts parts;
    private final BlockPipeline chain;
    private final Peers peers;
    private final InstantSource clock;
    private final String self;
    private final PeerStates states = new PeerStates();
    private final PeerQueryScheduler questions;
    private final BatchForwarder batches;
    private final PeerVoteCollector votes;
    private final ShunnedLeaders shunned;
    private final FaultyLeaderDetector leader;
    private final BlockProposalVoteDecider proposals;
    private final BlockCatchUp adoption;
    private final FinalityLongWaitLog longWaits;

    private volatile long toldAt = Long.MIN_VALUE / 2;
    private long behindAt = -1;
    private long heightAtTick;
    private long syncedHeight;
    private final AtomicInteger adopting = new AtomicInteger();
    private boolean begun;

    PeerSync(
            Node.Parts parts,
            BlockPipeline chain,
            PendingBatchPool pool,
            BatchOutcomeCache outcomes,
            BatchIntake intake) {
        this.parts = parts;
        this.chain = chain;
        this.peers = parts.peers();
        this.clock = parts.clock();
        this.self = parts.identity().name();
        this.questions = new PeerQueryScheduler(clock);
        this.batches = new BatchForwarder(parts, chain, pool, outcomes, intake, questions, states);
        this.longWaits = new FinalityLongWaitLog(parts, chain, pool, states);
        this.votes = new PeerVoteCollector(parts, chain, states, questions, this::tell);
        this.shunned = new ShunnedLeaders(self);
        this.leader = new FaultyLeaderDetector(parts, chain, pool, states, shunned);
        this.proposals = new BlockProposalVoteDecider(parts, chain, leader::failed);
        this.adoption = new BlockCatchUp(chain, parts.blocks());
    }

    BlockProposalVoteDecider proposals() {
        return proposals;
    }

    FaultyLeaderDetector leader() {
        return leader;
    }

    ShunnedLeaders shunned() {
        return shunned;
    }

    BatchForwarder batches() {
        return batches;
    }

    PeerVoteCollector votes() {
        return votes;
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                tick();
                TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "this node no longer talks with the others", e);
            throw e;
        }
    }

    /** Does everything that is due now. */
    void tick() {
        longWaits.tick();
        syncWhenQuiet();
        if (peers.names().isEmpty()) {
            return;
        }
        if (!begun && votes.oriented()) {
            begun = true;
            chain.allowVoting();
        }
        long now = clock.millis();
        if (now - toldAt >= STANDING_MILLIS || now < toldAt) {
            tell(0);
            proposals.tellReceived();
        }
        catchUp(now);
        batches.offerWaiting();
        if (begun) {
            leader.tick();
        }
    }

    /** The next block would make the last certificate durable; this does it if none came for a tick. */
    private void syncWhenQuiet() {
        long height = chain.tip().height();
        if (height == heightAtTick && height > syncedHeight) {
            chain.sync();
            syncedHeight = height;
        }
        heightAtTick = height;
    }

    /** Sends this node's status, including its vote, to all peers. */
    void tell() {
        tell(0);
    }

    private void tell(long asks) {
        if (peers.names().isEmpty()) {
            return;
        }
        PeerMessage.Standing standing = chain.standing(asks, 0);
        toldAt = standing.clock();
        peers.sendToAll(standing);
    }

    /** Asks a node that is ahead for blocks. Waits one tick first, because the certificate of the next block may just be arriving. */
    private synchronized void catchUp(long now) {
        if (adopting.get() > 0) {
            // The present transfer asks for more by itself; a second one would fetch the same blocks.
            return;
        }
        long height = chain.tip().height();
        List<String> ahead = states.above(height, now - PeerStates.SILENCE_MILLIS_MAX);
        boolean still = behindAt == height;
        behindAt = ahead.isEmpty() ? -1 : height;
        if (!ahead.isEmpty() && still && questions.mayAsk()) {
            questions.asked();
            peers.send(questions.next(ahead), new PeerMessage.Ask(height + 1));
        }
    }

    @Override
    public void heard(String from, PeerMessage message) {
        if (message instanceof PeerMessage.Standing standing) {
            // The vote of a shunned validator counts for a certificate, but must not steer a new leader.
            states.hear(from, leader.shuns(from) ? standing.withoutVote() : standing, clock.millis());
            standing.vote().flatMap(Vote::parse).ifPresent(vote -> proposals.hear(from, vote));
            if (standing.asks() != 0) {
                peers.send(from, chain.standing(0, standing.asks()));
            }
        } else if (message instanceof PeerMessage.Received received) {
            proposals.compare(from, received);
        } else if (message instanceof PeerMessage.Complaint complaint) {
            shunned.hear(from, complaint, clock.millis());
        } else if (message instanceof PeerMessage.Ask ask) {
            peers.send(from, blocks(ask.fromHeight()));
        } else if (message instanceof PeerMessage.Blocks blocks) {
            adopt(from, blocks);
        } else if (message instanceof PeerMessage.Offer offer) {
            batches.take(from, offer);
        } else if (message instanceof PeerMessage.Answers answers) {
            // sorted, because the map's own order differs from one process to the next
            answers.refusals().keySet().stream().sorted().forEach(batches::refusedElsewhere);
        }
    }

    private PeerMessage.Blocks blocks(long from) {
        BlockStore blocks = parts.blocks();
        List<PeerMessage.Certified> found = new ArrayList<>();
        long bytes = 0;
        long height = Math.max(1, from);
        try {
            while (height <= chain.tip().height() && found.size() < BLOCKS_MAX && bytes < BLOCKS_BYTES_MAX) {
                byte[] body = blocks.body(height);
                found.add(new PeerMessage.Certified(body, blocks.certificate(height)));
                bytes += body.length;
                height++;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new PeerMessage.Blocks(found, height > chain.tip().height() ? chain.waiting() : Optional.empty());
    }

    private void adopt(String from, PeerMessage.Blocks blocks) {
        long before = chain.tip().height();
        adopting.incrementAndGet();
        try {
            for (PeerMessage.Certified block : blocks.blocks()) {
                if (adoption.adopt(block) == BlockCatchUp.Result.WRONG) {
                    LOG.log(Level.WARNING, "{0} sent what is no certified block above height {1}", from, before);
                    break;
                }
            }
        } finally {
            adopting.decrementAndGet();
        }
        long height = chain.tip().height();
        if (!leader.shuns(from)) {
            votes.found(blocks.waiting());
        }
        if (height > before) {
            questions.asked();
        }
        boolean more = states.above(height, clock.millis() - PeerStates.SILENCE_MILLIS_MAX)
                .contains(from);
        if (height > before && more) {
            peers.send(from, new PeerMessage.Ask(height + 1));
        }
    }

    /** Number of validators in the present set that were heard lately, including this node. */
    int present() {
        ValidatorSet set = chain.setInForce();
        return (chain.member() ? 1 : 0) + states.heardSince(set, self, clock.millis() - PeerStates.SILENCE_MILLIS_MAX);
    }

    /** How many of those are not known to have stopped signing. */
    int presentAndSigning() {
        long now = clock.millis();
        List<String> heard = heardLately();
        return (int) chain.setInForce().validators().stream()
                .filter(v -> v.name().equals(self) || heard.contains(v.name()))
                .filter(v -> chain.signatures().state(v, now) != SigningState.MISSING)
                .count();
    }

    /** Whether a block or a batch has waited for several seconds, and no block became final meanwhile. */
    boolean isBlockOverdue() {
        return longWaits.isBlockOverdue();
    }

    /** The nodes, validators or not, that sent a message lately. */
    List<String> heardLately() {
        return states.heardSince(clock.millis() - PeerStates.SILENCE_MILLIS_MAX);
    }

    /** The nodes that could lead instead of this one. */
    List<String> successors() {
        return heardLately().stream().filter(name -> !leader.shuns(name)).toList();
    }

    long clockAhead() {
        long now = clock.millis();
        return states.clockAhead(chain.setInForce(), now, now - PeerStates.SILENCE_MILLIS_MAX);
    }

    Map<String, PeerStates.Heard> heard() {
        return states.heard();
    }

    Map<String, PeerMessage.Standing> standings() {
        return states.all();
    }
}
