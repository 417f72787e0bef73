package com.jitrace.chain.simulation.council;

import com.jitrace.chain.adapter.segment.PowerCut;
import com.jitrace.chain.adapter.segment.SimulatedDisk;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.node.EpochReportSigner;
import com.jitrace.chain.node.EquivocationEvidenceStorage;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.node.NodeIdentity;
import com.jitrace.chain.node.SteppedNode;
import com.jitrace.chain.node.StoredChain;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.simulation.SimulatedState;
import com.jitrace.chain.validator.Vote;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** A real node on a simulated machine, with a simulated clock, network and ordering. */
final class Member implements BlockOrdering, Peers, InstantSource {
    private static final Map<String, SecretKey> KEYS = new ConcurrentHashMap<>();

    record Shared(
            Genesis genesis,
            List<String> names,
            RandomGenerator chance,
            Logs logs,
            Wires wires,
            Record record,
            Now now) {}

    private static final boolean TOLD = Boolean.getBoolean("council.told");

    /** Prints one event if -Dcouncil.told=true is set. */
    void tell(String what) {
        if (TOLD) {
            System.out.println(shared.now().millis - World.START + " " + name + " " + what);
        }
    }

    /** The correct time. */
    static final class Now {
        long millis = World.START;
    }

    final String name;
    final SimulatedDisk disk;
    final SimulatedState state = new SimulatedState();
    final Shared shared;
    final Optional<Liar> liar;
    long skew;
    Optional<Deceit> deceit = Optional.empty();
    Set<String> shunned = Set.of();
    private Optional<SteppedNode> node = Optional.empty();
    private Consumer consumer = (ofTerm, body) -> Taking.DONE;
    private Listener listener = (from, message) -> {};
    private final List<EpochDocument> documents = new ArrayList<>();
    private long reports;
    private int applied;
    private int announced;
    private boolean honestOrder;
    private boolean wiped;

    Member(String name, Shared shared, boolean lies) {
        this.name = name;
        this.shared = shared;
        this.disk = new SimulatedDisk(shared.chance());
        this.liar = lies ? Optional.of(new Liar(this)) : Optional.empty();
    }

    /** The vote keys of a validator in the order of their use. All are on its disk before the operators add them to the chain. */
    static List<SecretKey> voteKeys(String name) {
        return List.of(key(name), key(name + " second"), key(name + " third"));
    }

    /** The vote key of a validator after this number of settlements. */
    static SecretKey epochKey(String name, long epoch) {
        return key(name + " epoch " + epoch);
    }

    /** The identity with all vote keys that the member has so far. */
    NodeIdentity identity() {
        List<SecretKey> keys = new ArrayList<>(voteKeys(name));
        for (long epoch = 1; epoch <= documents.size(); epoch++) {
            keys.add(epochKey(name, epoch));
        }
        return new NodeIdentity(name, keys, key("receipt " + name));
    }

    EpochDocuments epochs() {
        return EpochDocuments.of(shared.genesis(), documents);
    }

    /** Number of settlements that are installed on this member. */
    long epoch() {
        return documents.size();
    }

    /** The ordering of the epoch that is installed on this member. */
    Log log() {
        return shared.logs().of(epoch());
    }

    /** Height of the last certified block on its disk. */
    long certified() {
        return disk.blocks(shared.genesis().chainId()).certified();
    }

    /** Whether it is no validator of the next height, according to its own blocks. */
    boolean outside() {
        return shared.record().setAt(certified() + 1).named(name).isEmpty();
    }

    /** Whether it has reported and waits for the epoch document; until then it has halted. */
    boolean closed() {
        return reports > epoch();
    }

    /** The stored chain of this member after a stop. */
    StoredChain archive() {
        return new StoredChain(
                shared.genesis(),
                epochs(),
                identity(),
                disk.blocks(shared.genesis().chainId()),
                state);
    }

    /** Stops the member and lets it report. Empty if its disk fails, or if it cannot report yet. */
    Optional<EpochReportSigner.Reported> report() {
        crash(shared.chance().nextBoolean());
        try {
            VerificationKey next =
                    new VerificationKey(name, epochKey(name, epoch() + 1).publicKey());
            EpochReportSigner.Result result = EpochReportSigner.report(archive(), next);
            if (result instanceof EpochReportSigner.Reported reported) {
                reports = epoch() + 1;
                reported.report()
                        .vote()
                        .flatMap(Vote::parse)
                        .ifPresent(v -> shared.record().signed(name, v));
                shared.record().reported(name, epoch());
                tell("reports " + reported.report().json());
                return Optional.of(reported);
            }
            tell("cannot report: " + ((EpochReportSigner.Refused) result).why());
        } catch (PowerCut | IOException e) {
            tell("fails to report");
        }
        crash(true);
        return Optional.empty();
    }

    /** Stops the member and installs an epoch document. The ordering of that epoch starts empty. */
    void install(EpochDocument document) {
        crash(shared.chance().nextBoolean());
        documents.add(document);
        applied = 0;
        announced = 0;
        tell("has the document of epoch " + document.epoch());
    }

    static SecretKey key(String name) {
        return KEYS.computeIfAbsent(name, World::key);
    }

    Optional<SteppedNode> node() {
        return node;
    }

    ChainGateway gateway() {
        return node.orElseThrow().gateway();
    }

    Optional<String> haltReason() {
        return node.orElseThrow().haltReason();
    }

    boolean up() {
        return node.isPresent();
    }

    /** From now on proposals are ordered at once. */
    void behave() {
        honestOrder = true;
    }

    /** Starts the node. Returns false if the machine fails meanwhile, or if the node halts because of its disk. */
    boolean boot() throws IOException {
        if (wiped) {
            return false;
        }
        BlockStore blocks = liar.isPresent()
                ? disk.blocks(shared.genesis().chainId())
                : new RecordedBlocks(disk.blocks(shared.genesis().chainId()), shared.record());
        try {
            node = Optional.of(SteppedNode.start(new Node.Parts(
                    shared.genesis(),
                    identity(),
                    blocks,
                    state,
                    this,
                    this,
                    this,
                    epochs(),
                    EquivocationEvidenceStorage.memory())));
            return true;
        } catch (PowerCut e) {
            crash(true);
            return false;
        }
    }

    /** Ends the process, possibly with a power failure. */
    void crash(boolean powerCut) {
        tell("crashes, power cut " + powerCut);
        if (leads()) {
            // A leader that starts again must be elected again.
            log().elect(Optional.of(name));
        }
        disk.stop();
        node = Optional.empty();
        consumer = (ofTerm, body) -> Taking.DONE;
        listener = (from, message) -> {};
        disk.start(powerCut);
        state.crash(shared.chance());
        // Raft delivers again from its last snapshot on.
        applied = Math.max(0, applied - shared.chance().nextInt(6));
    }

    /** Destroys the disk, and with it the record of what this validator signed. It never returns. */
    void wipe() {
        crash(true);
        wiped = true;
        tell("lost its disk");
    }

    boolean wiped() {
        return wiped;
    }

    /** Runs an action during which the machine may fail. */
    void act(Runnable work) {
        try {
            work.run();
        } catch (PowerCut e) {
            crash(shared.chance().nextBoolean());
        }
    }

    void step() {
        node.ifPresent(n -> act(n::step));
    }

    void apply() {
        act(() -> {
            while (node.isPresent()
                    && applied < log().size()
                    && consumer.ordered(log().term(applied), log().body(applied, name)) == Taking.DONE) {
                tell("took " + applied + ": " + told(log().body(applied, name)) + ", height "
                        + state.tip().map(ChainTip::height).orElse(0L));
                applied++;
            }
        });
    }

    /** Raft writes what leaders have sent to this member's log, before it knows whether that is ordered. */
    void receive() {
        act(() -> {
            while (node.isPresent() && announced < log().sent.size()) {
                Log.Entry sent = log().sent.get(announced++);
                consumer.announced(sent.term(), sent.body());
            }
        });
    }

    /** Raft sends a snapshot instead of the entries that this member has not applied. */
    void skipAhead() {
        applied = log().size();
        tell("skips to " + applied);
    }

    int applied() {
        return applied;
    }

    void hear(String from, PeerMessage message) {
        if (deceit.filter(d -> d.ignores(message)).isEmpty()) {
            act(() -> listener.heard(from, message));
        }
    }

    private static String told(byte[] body) {
        return "height " + BlockBody.height(body) + " " + Hash.over(body).hex().substring(0, 6);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(shared.now().millis + skew);
    }

    @Override
    public void start(Consumer to) {
        consumer = to;
    }

    @Override
    public boolean leads() {
        return log().leader().equals(Optional.of(name));
    }

    @Override
    public long term() {
        return log().term();
    }

    @Override
    public Optional<String> leader() {
        return log().leader();
    }

    @Override
    public void handOver(List<String> heard) {
        log().elect(Optional.empty());
    }

    @Override
    public void shun(Set<String> names) {
        shunned = names;
    }

    @Override
    public CompletableFuture<Boolean> propose(byte[] body) {
        if (deceit.isPresent()) {
            deceit.get().propose(body);
            return CompletableFuture.completedFuture(true);
        }
        if (liar.isPresent()) {
            liar.get().propose(body);
            return CompletableFuture.completedFuture(true);
        }
        tell("proposes " + told(body) + " as " + log().size());
        log().send(body);
        int mood = honestOrder ? 99 : shared.chance().nextInt(12);
        if (mood == 0) {
            return CompletableFuture.completedFuture(false);
        }
        log().add(body);
        if (mood == 1) {
            log().add(body);
        }
        // Raft answers the leader after the leader itself has applied the entry.
        apply();
        return mood == 2
                ? CompletableFuture.failedFuture(new IOException("the answer was lost"))
                : CompletableFuture.completedFuture(true);
    }

    @Override
    public void start(Listener to) {
        listener = to;
    }

    @Override
    public List<String> names() {
        return shared.names().stream().filter(n -> !n.equals(name)).toList();
    }

    @Override
    public void send(String to, PeerMessage message) {
        if (deceit.isPresent()) {
            deceit.get().send(to, message);
            return;
        }
        if (liar.isPresent()) {
            liar.get().twisted(to, message).ifPresent(m -> shared.wires().post(name, to, m));
            return;
        }
        if (message instanceof PeerMessage.Standing standing) {
            standing.vote()
                    .flatMap(Vote::parse)
                    .ifPresent(vote -> shared.record().signed(name, vote));
        }
        shared.wires().post(name, to, message);
    }

    @Override
    public void close() {
        // nothing to release
    }
}
