package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BatchOutcomeCache;
import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.validator.Equivocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** A node: accepts batches, makes and certifies blocks, answers queries. {@link #close} stops its threads and closes its parts. */
public final class Node implements ChainGateway, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Node.class.getName());
    private static final long FEED_BYTES_MAX = 8L << 20;
    private static final long STOP_MILLIS_MAX = 10_000;

    public record Parts(
            Genesis genesis,
            NodeIdentity identity,
            BlockStore blocks,
            StateStore state,
            BlockOrdering ordering,
            Peers peers,
            InstantSource clock,
            EpochDocuments epochs,
            EquivocationEvidenceStorage evidence) {
        StoredChain archive() {
            return new StoredChain(genesis, epochs, identity, blocks, state);
        }

        /** For a chain without epoch documents. */
        public Parts(
                Genesis genesis,
                NodeIdentity identity,
                BlockStore blocks,
                StateStore state,
                BlockOrdering ordering,
                Peers peers,
                InstantSource clock) {
            this(
                    genesis,
                    identity,
                    blocks,
                    state,
                    ordering,
                    peers,
                    clock,
                    EpochDocuments.NONE,
                    EquivocationEvidenceStorage.memory());
        }

        /** For a node without peers. */
        public Parts(
                Genesis genesis,
                NodeIdentity identity,
                BlockStore blocks,
                StateStore state,
                BlockOrdering ordering,
                InstantSource clock) {
            this(genesis, identity, blocks, state, ordering, Peers.none(), clock);
        }
    }

    private final Parts parts;
    private final Ledger ledger;
    private final PendingBatchPool pool = new PendingBatchPool();
    private final BatchOutcomeCache outcomes = new BatchOutcomeCache();
    private final BlockPipeline chain;
    private final CheckpointPublisher publication;
    private final ValidatorHistory history;
    private final BatchIntake intake;
    private final PeerSync peers;
    private final BlockProposer proposer;
    private final FinalityLatency lags;
    private final NetworkStateBuilder overview;
    private final List<Thread> threads;
    private final AtomicBoolean validating = new AtomicBoolean();
    private final EquivocationStore equivocations;

    private Node(Parts parts) {
        this.parts = parts;
        this.lags = new FinalityLatency(parts.clock().millis());
        this.equivocations = new EquivocationStore(parts.evidence());
        this.ledger = new Ledger(ParsedBatch::signedBy, parts.epochs());
        this.chain = new BlockPipeline(parts, ledger, pool::opened, new Watch());
        this.publication = new CheckpointPublisher(chain, parts);
        this.history = new ValidatorHistory(height -> blocks(height, 1).getFirst(), parts.state()::tiles);
        this.intake = new BatchIntake(parts, ledger, pool, outcomes);
        this.peers = new PeerSync(parts, chain, pool, outcomes, intake);
        this.overview = new NetworkStateBuilder(parts, chain, pool, peers, publication, lags);
        this.proposer = new BlockProposer(parts, chain, pool, outcomes, ledger, peers);
        this.threads = List.of(new Thread(proposer, "jitrace-proposer"), new Thread(peers, "jitrace-peers"));
        threads.forEach(t -> t.setDaemon(true));
    }

    /** The chain calls this while it holds its lock. */
    private final class Watch implements BlockPipeline.Watcher {
        @Override
        public void moved() {
            peers.tell();
        }

        @Override
        public void certified(ExecutedBlock block) {
            lags.certified(block.header().time(), parts.clock().millis());
            block.batches().forEach(b -> pool.remove(b.batchId()));
            peers.leader().certified(block);
            asValidator(chain.member());
        }

        /** Logs once when this node becomes a validator or ceases to be one. */
        private void asValidator(boolean now) {
            if (validating.getAndSet(now) != now) {
                LOG.log(
                        Level.INFO,
                        now ? "{0} votes from block {1} on" : "{0} is no validator from block {1} on: it only follows",
                        parts.identity(),
                        chain.tip().height() + 1);
            }
        }

        @Override
        public void lied(Equivocation lie) {
            equivocations.add(lie);
        }
    }

    /** Recovers from disk and starts working. A node that has to halt starts too, but does not vote. */
    public static Node start(Parts parts) {
        Node node = new Node(parts);
        node.begin(node.peers.proposals()::take);
        node.threads.forEach(Thread::start);
        return node;
    }

    /** A node without threads of its own, for simulations and tests: the caller drives it with {@link #step}, and no call waits. */
    static Node assemble(Parts parts) {
        Node node = new Node(parts);
        node.begin(node.peers.proposals()::ordered);
        return node;
    }

    private void begin(BlockOrdering.Consumer taking) {
        chain.recover();
        validating.set(parts.state().tip().isPresent() && chain.member());
        if (validating.get() && chain.haltReason().isEmpty() && chain.votes()) {
            parts.ordering().beginWith(chain.setInForce().names());
        }
        parts.peers().start(peers);
        if (!chain.alone()) {
            peers.votes().beginRound();
        }
        parts.ordering().start(new BlockOrdering.Consumer() {
            @Override
            public BlockOrdering.Taking ordered(long term, byte[] body) {
                return taking.ordered(term, body);
            }

            @Override
            public void announced(long term, byte[] body) {
                peers.proposals().announced(term, body);
            }
        });
        // at once, or the node would give receipts for batches that it cannot pass on
        proposer.haltIfOrderingFailed();
    }

    boolean step() throws InterruptedException {
        peers.tick();
        return proposer.step();
    }

    /** As in {@link #head}, which may sync. */
    Optional<String> haltReason() {
        return chain.haltReason();
    }

    /** Evidence that validators signed two roots for one size, at most one for each key. */
    public List<Equivocation> equivocations() {
        return equivocations.all();
    }

    /** The last status message of every other node, by name. */
    public Map<String, PeerMessage.Standing> standings() {
        return peers.standings();
    }

    @Override
    public Genesis genesis() {
        return parts.genesis();
    }

    @Override
    public ValidatorSuccession succession() {
        return new ValidatorSuccession(
                parts.epochs().documents(),
                checkpoint()
                        .map(last -> history.upTo(BlockHeader.parse(last.leaf())))
                        .orElse(List.of()));
    }

    /** The operators' documents that are installed on this node. */
    public EpochDocuments epochs() {
        return parts.epochs();
    }

    @Override
    public BatchSubmissionResult submit(SignedBatch source) {
        Optional<String> haltReason = chain.haltReason();
        if (haltReason.isPresent()) {
            return new BatchSubmissionResult.Busy(BatchIntake.RETRY_MILLIS * 10, "halted: " + haltReason.get());
        }
        Optional<ChainStandstill> stalled = stalled();
        if (stalled.isPresent()) {
            return new BatchSubmissionResult.Busy(
                    BatchIntake.RETRY_MILLIS * 5, stalled.get().sentence());
        }
        BatchSubmissionResult answer = intake.submit(source);
        if (answer instanceof BatchSubmissionResult.Accepted accepted) {
            peers.batches().offer(accepted.receipt().batchId(), source);
        }
        return answer;
    }

    /** Why no block can become final at present, as far as this node can tell. */
    private Optional<ChainStandstill> stalled() {
        if (chain.alone()) {
            return Optional.empty();
        }
        ValidatorSet set = chain.setInForce();
        int present = peers.present();
        if (present < set.quorum()) {
            return Optional.of(
                    new ChainStandstill.TooFewHeard(present, set.validators().size(), set.quorum()));
        }
        // A validator that has come back has no recent signature until the next block, so that must get its chance.
        int signing = peers.isBlockOverdue() ? peers.presentAndSigning() : present;
        return signing >= set.quorum()
                ? Optional.empty()
                : Optional.of(
                        new ChainStandstill.TooFewSign(signing, set.validators().size(), set.quorum()));
    }

    @Override
    public BatchOutcome outcome(String batchId) {
        boolean waiting = pool.get(batchId).isPresent();
        Optional<StateStore.BatchPlace> place = parts.state().batch(batchId);
        if (place.isPresent()) {
            // The index is written shortly before the tip moves: a client that reads "final" must also find the
            // block.
            return place.get().height() <= chain.shown().height()
                    ? new BatchOutcome.Final(
                            place.get().height(),
                            place.get().firstIndex(),
                            place.get().time())
                    : new BatchOutcome.Waiting();
        }
        Optional<BatchRefusal> refusal = outcomes.refusal(batchId, parts.clock().millis());
        if (refusal.isPresent()) {
            return new BatchOutcome.Refused(refusal.get());
        }
        return waiting ? new BatchOutcome.Waiting() : new BatchOutcome.Unknown();
    }

    @Override
    public ChainHead head() {
        ChainTip tip = chain.shown();
        return new ChainHead(tip.height(), tip.log().size(), Math.max(0, tip.time()), chain.haltReason());
    }

    @Override
    public Optional<ChainStandstill> standstill() {
        return chain.haltReason()
                .<ChainStandstill>map(why -> new ChainStandstill.Halted(chain.alone()))
                .or(this::stalled);
    }

    @Override
    public Map<String, Integer> rulesOfPeers() {
        return parts.peers().names().stream().collect(Collectors.toMap(name -> name, parts.peers()::rulesOf));
    }

    @Override
    public ChainNetworkStatus network() {
        return overview.now(stalled(), equivocations.all());
    }

    @Override
    public List<CertifiedBlock> blocks(long fromHeight, int blocksMax) {
        List<CertifiedBlock> found = new ArrayList<>();
        long last = chain.shown().height();
        long bytes = 0;
        try {
            for (long height = Math.max(1, fromHeight);
                    height <= last && found.size() < blocksMax && bytes < FEED_BYTES_MAX;
                    height++) {
                byte[] body = parts.blocks().body(height);
                List<byte[]> leaves = BlockBody.decode(body);
                BlockHeader header = BlockHeader.parse(leaves.get(leaves.size() - 1));
                found.add(new CertifiedBlock(
                        height,
                        header.time(),
                        parts.blocks().firstIndex(height),
                        leaves,
                        parts.blocks().certificate(height)));
                bytes += body.length;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    @Override
    public boolean awaitBlockAfter(long height, long timeoutMillis) throws InterruptedException {
        return chain.awaitAfter(height, timeoutMillis);
    }

    @Override
    public Optional<EntryProof> proof(long index) {
        return publication.proof(index);
    }

    @Override
    public StateProof state(String key) {
        return publication.state(key);
    }

    /** The newest published checkpoint with its block leaf; empty before the first block. */
    public Optional<EntryProof> checkpoint() {
        return publication.checkpoint();
    }

    /** The exact bytes of certified leaves. All of them must exist. */
    public List<byte[]> leaves(long first, int count) {
        return publication.leaves(first, count);
    }

    /** The hashes of the log's tiles, up to the last certified block. Not thread-safe. */
    public MerkleTiles.Source tiles() {
        return parts.state().tiles();
    }

    /** This node's name and keys; {@link NodeIdentity#receiptVkey} verifies its receipts. */
    public NodeIdentity identity() {
        return parts.identity();
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        chain.close();
        try {
            for (Thread thread : threads) {
                thread.join(STOP_MILLIS_MAX);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        parts.ordering().close();
        parts.peers().close();
        publication.close();
        parts.state().close();
        parts.blocks().close();
    }
}
