package com.jitrace.chain.adapter.ratis;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.tls.MutualTls;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;

/** Orders blocks with Raft: one group per chain and epoch, one log entry per proposed block body. */
public final class RatisOrdering implements BlockOrdering {
    private static final System.Logger LOG = System.getLogger(RatisOrdering.class.getName());
    private static final long HAND_OVER_MILLIS_MAX = 5_000;
    /** Pause between two restarts: while a node is not in the group, Raft stops again and again. */
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);
    /**
     * Ratis logs hundreds of settings at every start. The reference is kept because java.util.logging forgets the level of a logger that is
     * garbage-collected.
     */
    private static final Logger RATIS_LOG = Logger.getLogger("org.apache.ratis");

    static {
        if (RATIS_LOG.getLevel() == null) {
            RATIS_LOG.setLevel(java.util.logging.Level.WARNING);
        }
    }

    /**
     * @param folder for Raft's own files
     * @param chainId 64 hex digits
     * @param peer name of this node in the group
     * @param addresses host:port of every node, including this one, by name; the others reach it there
     * @param founders the first members of the group; any other node waits until the group adds it
     * @param tls authentication between nodes; may only be absent if all nodes are on the loopback address
     * @param listen the address of this machine at which this node listens; empty if it is its host among the addresses
     */
    public record Settings(
            Path folder,
            String chainId,
            long epoch,
            String peer,
            Map<String, String> addresses,
            Set<String> founders,
            Optional<MutualTls> tls,
            Optional<String> listen) {
        /** A node that listens where the others reach it. */
        public Settings(
                Path folder,
                String chainId,
                long epoch,
                String peer,
                Map<String, String> addresses,
                Set<String> founders,
                Optional<MutualTls> tls) {
            this(folder, chainId, epoch, peer, addresses, founders, tls, Optional.empty());
        }

        public Settings {
            addresses = new TreeMap<>(addresses);
            founders = Set.copyOf(founders);
            if (!addresses.containsKey(peer)) {
                throw new IllegalArgumentException(peer + " has no address among " + addresses);
            }
        }

        private String address() {
            return addresses.getOrDefault(peer, "");
        }

        String host() {
            return listen.orElse(address().substring(0, address().lastIndexOf(':')));
        }

        int port() {
            return Integer.parseInt(address().substring(address().lastIndexOf(':') + 1));
        }

        boolean alone() {
            return addresses.size() == 1;
        }
    }

    private final Settings settings;
    private final RaftGroupId groupId;
    private final RaftPeerId peerId;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final RaftMembership membership;
    private final RaftServerFactory setup;
    private final RaftCallFilter filter;
    private final StaleRaftLogDetector staleLogDetector = new StaleRaftLogDetector();
    private volatile BlockStateMachine machine = new BlockStateMachine();
    /** Made at the start, because Ratis does not release the threads of a server that is closed before it. */
    private volatile Optional<RaftServer> made = Optional.empty();

    private Consumer consumer = (term, body) -> Taking.DONE;
    private long begunAt = System.nanoTime();
    private boolean left;
    private CompletableFuture<Boolean> handingOver = CompletableFuture.completedFuture(true);
    private int handedOver;

    public RatisOrdering(Settings settings) {
        this.settings = settings;
        String group = settings.chainId() + "/" + settings.epoch();
        this.groupId = RaftGroupId.valueOf(UUID.nameUUIDFromBytes(
                Hash.over(group.getBytes(StandardCharsets.US_ASCII)).bytes()));
        this.peerId = RaftPeerId.valueOf(settings.peer());
        this.membership = new RaftMembership(settings.peer(), settings.addresses(), System::nanoTime);
        this.filter = new RaftCallFilter(settings.tls());
        this.setup = new RaftServerFactory(settings, groupId, membership, filter);
    }

    private RaftServer server() throws IOException {
        return made.orElseThrow(() -> new IOException("Raft has not begun"));
    }

    /** The founders may have left long ago, and a node that is in no group takes no part in an election. */
    @Override
    public void beginWith(Set<String> validators) {
        if (!settings.alone()) {
            setup.beginWith(validators);
        }
    }

    @Override
    public void start(Consumer blocks) {
        consumer = blocks;
        try {
            begin();
        } catch (BindException e) {
            close();
            throw new IllegalStateException("Ratis on " + settings.host() + ":" + settings.port(), e);
        }
    }

    /**
     * If Raft's own files are damaged, only this node stops ordering, and the message says how to repair it: final blocks are in the segments, not
     * in these files.
     */
    private void begin() throws BindException {
        machine.consumer(consumer);
        try {
            made = Optional.of(setup.server(machine));
            setup.cutTornEnd();
            server().start();
            checkNothingIsMissing();
        } catch (IOException | RuntimeException e) {
            List<Throwable> causes = causes(e);
            for (Throwable cause : causes) {
                if (cause instanceof BindException taken) {
                    throw taken;
                }
            }
            LOG.log(Level.ERROR, "Ratis cannot begin", e);
            machine.troubled("Raft's own files in " + settings.folder() + " cannot be read ("
                    + causes.get(causes.size() - 1).getMessage()
                    + "). " + remedy());
        }
    }

    /** On a full disk Raft cannot begin either, and moving its files would not help. */
    private String remedy() {
        return settings.folder().toFile().getUsableSpace() < RaftServerFactory.START_BYTES_MIN
                ? "The disk is full: free some space on it, then start the node again"
                : "Stop the node, move that folder aside and start again: "
                        + "what is final stays, what was ordered comes from the other validators. "
                        + "In a network of two validators, do so on both before you start either";
    }

    /**
     * Raft stops by itself when it believes that it is not needed: after the process was suspended for more than a minute, or when the node asked
     * for votes after the others had removed it from their group. A validator has to restart it, or it would receive no more blocks to vote for.
     */
    @Override
    public void takePart() {
        if (left || !hasEnded() || System.nanoTime() - begunAt < AGAIN_NANOS) {
            return;
        }
        begunAt = System.nanoTime();
        LOG.log(Level.WARNING, "{0}: Raft had ended itself and begins again", settings.peer());
        restart(false);
    }

    /** A listener's log decides nothing, so it is deleted if it no longer fits the group's. */
    @Override
    public void listen(long height) {
        if (!left
                && !leads()
                && staleLogDetector.isStale(machine.getLastAppliedTermIndex().getIndex(), height, System.nanoTime())) {
            LOG.log(Level.INFO, "{0} has missed proposed blocks, and begins its Raft log anew", settings.peer());
            restart(true);
        } else {
            takePart();
        }
    }

    private void restart(boolean withoutFiles) {
        close();
        try {
            machine = new BlockStateMachine();
            if (withoutFiles) {
                setup.deleteFiles();
            }
            begin();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0}: Raft cannot begin again now: {1}", settings.peer(), e.getMessage());
            close();
        }
    }

    /** Whether Raft has stopped and released its files. */
    boolean hasEnded() {
        try {
            return server().getDivision(groupId).getInfo().getLifeCycleState() == LifeCycle.State.CLOSED;
        } catch (IOException e) {
            return true;
        }
    }

    /** If the snapshot file is missing, Ratis waits for ever, without a message, for entries that it deleted long ago. */
    private void checkNothingIsMissing() throws IOException {
        long first = server().getDivision(groupId).getRaftLog().getStartIndex();
        long applied = machine.getLastAppliedTermIndex().getIndex();
        if (applied + 1 < first) {
            throw new IOException("the log begins at entry " + first + ", and no note says that this node got so far");
        }
    }

    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable t = failure; t != null && !causes.contains(t); t = t.getCause()) {
            causes.add(t);
        }
        return causes;
    }

    @Override
    public boolean leads() {
        try {
            return server().getDivision(groupId).getInfo().isLeaderReady();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public long term() {
        try {
            return server().getDivision(groupId).getInfo().getCurrentTerm();
        } catch (IOException e) {
            return -1;
        }
    }

    @Override
    public Optional<String> leader() {
        try {
            return Optional.ofNullable(server().getDivision(groupId).getInfo().getLeaderId())
                    .map(RaftPeerId::toString);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Replaces the addresses of the nodes. */
    public void addresses(Map<String, String> addresses) {
        membership.addresses(addresses);
    }

    @Override
    public void members(Set<String> names, List<String> heard) {
        // A leader that is no validator any more hands over; the next leader changes the group.
        if (membership.alone() || !names.contains(settings.peer())) {
            return;
        }
        try {
            RaftConfiguration now = server().getDivision(groupId).getRaftConf();
            membership
                    .due(
                            RaftMembership.names(now.getCurrentPeers()),
                            RaftMembership.names(now.getCurrentPeers(RaftPeerRole.LISTENER)),
                            names,
                            heard)
                    .ifPresent(step -> membership.under(
                            membership.checkInvited().thenCompose(open -> changed(membership.arguments(step)))));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "who orders is not known now: {0}", String.valueOf(e.getMessage()));
        }
    }

    private CompletableFuture<RaftClientReply> changed(SetConfigurationRequest.Arguments next) {
        try {
            return server().setConfigurationAsync(
                            new SetConfigurationRequest(clientId, peerId, groupId, calls.incrementAndGet(), next));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Names a successor. A leader that only steps down would be elected again and again: every leader begins with a log entry, so its log is the
     * longest.
     */
    @Override
    public void handOver(List<String> heard) {
        if (membership.alone() || !handingOver.isDone()) {
            return;
        }
        try {
            List<RaftPeerId> others = server().getDivision(groupId).getRaftConf().getCurrentPeers().stream()
                    .map(RaftPeer::getId)
                    .filter(id -> !id.equals(peerId) && heard.contains(id.toString()))
                    .sorted(Comparator.comparing(RaftPeerId::toString))
                    .toList();
            if (others.isEmpty()) {
                return;
            }
            RaftPeerId next = others.get(handedOver++ % others.size());
            LOG.log(Level.WARNING, "{0} asks {1} to lead", settings.peer(), next);
            handingOver = server().transferLeadershipAsync(new TransferLeadershipRequest(
                            clientId, peerId, groupId, calls.incrementAndGet(), next, HAND_OVER_MILLIS_MAX))
                    .thenApply(RaftClientReply::isSuccess);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "handing over: {0}", String.valueOf(e.getMessage()));
        }
    }

    @Override
    public CompletableFuture<Boolean> propose(byte[] body) {
        ByteString content = UnsafeByteOperations.unsafeWrap(body);
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(peerId)
                .setGroupId(groupId)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(content))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            return server().submitClientRequestAsync(request).thenApply(RaftClientReply::isSuccess);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "a proposal was not taken: {0}", String.valueOf(e.getMessage()));
            return CompletableFuture.completedFuture(false);
        }
    }

    @Override
    public void shun(Set<String> names) {
        filter.shun(names);
    }

    @Override
    public Optional<String> trouble() {
        return machine.trouble();
    }

    @Override
    public void leave() {
        if (!left) {
            left = true;
            LOG.log(Level.WARNING, "{0} orders no more", settings.peer());
            close();
        }
    }

    @Override
    public void close() {
        try {
            if (made.isPresent()) {
                server().close();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "closing Ratis: {0}", String.valueOf(e.getMessage()));
        }
    }
}
