package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes a block when a batch waits and the last block is certified, or when the last block is a minute old. One thread. */
final class BlockProposer implements Runnable {
    private static final System.Logger LOG = System.getLogger(BlockProposer.class.getName());
    private static final long HEARTBEAT_MILLIS = 60_000;
    private static final long IDLE_MILLIS = 200;
    private static final long PROPOSAL_SECONDS_MAX = 30;
    private static final long AHEAD_MILLIS_MAX = 10_000;
    private static final long AGAIN_MILLIS = 2_000;
    /** After this many requests, a validator that claims to have voted for a block but does not deliver it is considered faulty or gone. */
    private static final int SEARCHES_MAX = 20;
    /** If the votes are split, this many of the first searches also wait for validators that have not answered. */
    private static final int PATIENT_SEARCHES_MAX = 10;

    private static final long CLOCK_MILLIS_MAX = 2_000;

    private final BlockPipeline chain;
    private final PendingBatchPool pool;
    private final BatchOutcomeCache outcomes;
    private final BlockOrdering ordering;
    private final StateStore store;
    private final Ledger ledger;
    private final String proposer;
    private final InstantSource clock;
    private final PeerSync peers;
    private final Peers connections;
    private final PeerVoteCollector votes;
    private Optional<Long> ledTerm = Optional.empty();
    private long proposedAt = Long.MIN_VALUE / 2;
    /** How often the present block was proposed again in this term. */
    private int repeats;

    private int searches;

    BlockProposer(
            Node.Parts parts,
            BlockPipeline chain,
            PendingBatchPool pool,
            BatchOutcomeCache outcomes,
            Ledger ledger,
            PeerSync peers) {
        this.peers = peers;
        this.connections = parts.peers();
        this.votes = peers.votes();
        this.chain = chain;
        this.pool = pool;
        this.outcomes = outcomes;
        this.ledger = ledger;
        this.ordering = parts.ordering();
        this.store = parts.state();
        this.proposer = parts.identity().name();
        this.clock = parts.clock();
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                pool.await(IDLE_MILLIS);
                long height = chain.tip().height();
                boolean made = step();
                if (unfinished().isPresent()) {
                    chain.awaitAfter(height, IDLE_MILLIS);
                } else if (!made) {
                    TimeUnit.MILLISECONDS.sleep(pool.isEmpty() ? 0 : IDLE_MILLIS / 10);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "this node no longer makes blocks", e);
            throw e;
        }
    }

    void haltIfOrderingFailed() {
        if (chain.haltReason().isEmpty()) {
            ordering.trouble().ifPresent(chain::halt);
        }
    }

    /** Faulty validators could name a newer version to stop all others, so the node halts only when an honest one must be among them. */
    private void haltIfOutdated() {
        Set<String> newer = connections.withNewerVersion();
        if (newer.isEmpty() || chain.haltReason().isPresent()) {
            return;
        }
        ValidatorSet set = chain.setInForce();
        List<String> validators =
                set.names().stream().filter(newer::contains).sorted().toList();
        if (validators.size() > set.faulty()) {
            chain.halt("a newer version of JiTrace runs on " + String.join(", ", validators) + ": upgrade this node");
        }
    }

    /** Proposes at most one block. Returns false if there was nothing to do, or if it could not be done at present. */
    boolean step() throws InterruptedException {
        haltIfOrderingFailed();
        haltIfOutdated();
        if (chain.haltReason().isPresent()) {
            // A leader that proposes nothing would block all other validators.
            ordering.leave();
            return false;
        }
        if (chain.member()) {
            ordering.takePart();
        } else {
            ordering.listen(chain.tip().height());
        }
        if (!ordering.leads()) {
            ledTerm = Optional.empty();
            return false;
        }
        long now = clock.millis();
        long term = ordering.term();
        if (ledTerm.filter(t -> t == term).isEmpty()) {
            ledTerm = Optional.of(term);
            searches = 0;
            repeats = 0;
            votes.beginRound();
        }
        ordering.members(chain.setInForce().names(), peers.heardLately());
        Optional<byte[]> unfinished = unfinished();
        if (unfinished.isPresent()) {
            return due(now) && repeated(unfinished.get());
        }
        repeats = 0;
        if (!mayPropose() || takesUp()) {
            return false;
        }
        // Others may have voted for what the former leader got ordered, without this node hearing of it.
        Optional<LeaderBlockCrossCheck.Held> held = chain.comparison().held();
        return held.isPresent() ? proposed(held.get().proposal().body().bytes()) : produced();
    }

    /** The uncertified block that this node voted for, or proposed in this term. A second one for the height would get it shunned. */
    private Optional<byte[]> unfinished() {
        return chain.waiting()
                .or(() -> ledTerm.flatMap(term ->
                                chain.comparison().first(term, chain.tip().height() + 1))
                        .map(proposal -> proposal.body().bytes()));
    }

    private boolean repeated(byte[] body) throws InterruptedException {
        if (repeats++ > 0 && votes.isContested()) {
            // Only the leader of another term may propose the other block.
            proposedAt = clock.millis();
            ordering.handOver(peers.successors());
            return false;
        }
        return proposed(body);
    }

    /** A block is proposed again until it is certified, for nodes that skipped or lost it. */
    private boolean due(long now) {
        return now - proposedAt >= AGAIN_MILLIS || now < proposedAt;
    }

    private boolean mayPropose() {
        if (chain.alone()) {
            return true;
        } else if (!chain.member() || Math.abs(peers.clockAhead()) > CLOCK_MILLIS_MAX) {
            ordering.handOver(peers.successors());
            return false;
        }
        return votes.oriented();
    }

    /**
     * If other validators have already voted for a block at this height, a new leader must propose that block, because they cannot vote for another
     * one. It only searches at the start of its term: later votes are for its own proposals. So a validator that falsely claims a vote delays one
     * change of leader, not every block.
     *
     * @return true if a search or a proposal is under way
     */
    private boolean takesUp() throws InterruptedException {
        if (searches >= SEARCHES_MAX) {
            return false;
        }
        Optional<byte[]> takenUp = votes.waitingElsewhere().filter(peers.proposals()::follows);
        if (takenUp.isPresent()) {
            searches = SEARCHES_MAX;
            if (!proposed(takenUp.get())) {
                LOG.log(Level.INFO, "what others voted for was not ordered, it will be proposed again");
            }
            return true;
        }
        PeerVoteCollector.Search search = votes.search(searches < PATIENT_SEARCHES_MAX);
        if (search == PeerVoteCollector.Search.NOBODY_VOTED) {
            searches = SEARCHES_MAX;
            return false;
        }
        searches += search == PeerVoteCollector.Search.ASKED ? 1 : 0;
        return true;
    }

    private boolean proposed(byte[] body) throws InterruptedException {
        long term = ordering.term();
        if (!ledTerm.equals(Optional.of(term)) || !peers.proposals().proposing(term, body)) {
            return false;
        }
        proposedAt = clock.millis();
        try {
            return ordering.propose(body).get(PROPOSAL_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.WARNING, "a proposal was not ordered: {0}", String.valueOf(e.getMessage()));
            return false;
        }
    }

    private boolean produced() throws InterruptedException {
        ChainTip parent = chain.tip();
        long now = clock.millis();
        long time = Math.max(now, parent.time() + 1);
        if (time > now + AHEAD_MILLIS_MAX) {
            return false;
        }
        BlockBuilder draft = new BlockBuilder(ledger, parent, store.state(), time);
        fill(draft);
        boolean heartbeat = parent.height() == 0 || now - parent.time() >= HEARTBEAT_MILLIS;
        if (draft.isEmpty() && !heartbeat) {
            return false;
        }
        ActiveValidators inForce = ledger.named(store.state(), parent.height() + 1);
        ExecutedBlock block =
                draft.close(inForce.epoch(), proposer, inForce.set().hash().hex());
        chain.candidate(block);
        return proposed(block.body());
    }

    private void fill(BlockBuilder draft) {
        for (ParsedBatch batch : pool.candidates()) {
            BlockBuilder.Addition addition = draft.add(batch);
            if (addition instanceof BlockBuilder.Full) {
                return;
            } else if (addition instanceof BlockBuilder.Rejected rejected) {
                drop(batch, rejected.refusal());
            }
        }
    }

    /** The ledger also rejects a batch that is final already, for its used nonce or its age. That is no refusal. */
    private void drop(ParsedBatch batch, BatchRefusal refusal) {
        if (store.batch(batch.batchId()).isEmpty()) {
            outcomes.refuse(batch.batchId(), refusal, batch.header().notAfter());
        }
        pool.remove(batch.batchId());
    }
}
