package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.peer.TcpPeers;
import com.jitrace.chain.adapter.ratis.RatisOrdering;
import com.jitrace.chain.adapter.rocksdb.BufferedState;
import com.jitrace.chain.adapter.segment.EquivocationFolder;
import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.node.NodeIdentity;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.tls.MutualTls;
import com.jitrace.chain.tls.NodeCertificate;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Opens the node of a data folder. If there is no chain and the settings allow it, it creates one with a single validator. */
public final class ChainNode implements AutoCloseable {
    /** Names of the operators of a chain created here: op1, op2, …; their seeds are in {@code operators/op1.seed}, … */
    private static final String OPERATOR = "op";

    /** The name in its Raft group of a node without peers. */
    private static final String ALONE = "v1";

    private static final String RATIS = "ratis";

    private final Node node;
    private final Optional<NetworkFileWatcher> neighbours;
    private final FileChannel lock;

    private ChainNode(Node node, Optional<NetworkFileWatcher> neighbours, FileChannel lock) {
        this.node = node;
        this.neighbours = neighbours;
        this.lock = lock;
    }

    public static ChainNode open(NodeSettings settings) throws IOException {
        return open(settings, Clock.systemUTC());
    }

    /** @param clock the node's clock; with a wrong one the node cannot take part, but does no harm */
    public static ChainNode open(NodeSettings settings, InstantSource clock) throws IOException {
        Path folder = Files.createDirectories(settings.chainFolder());
        FileChannel lock = new ChainFolder(folder).lock();
        try {
            return start(settings, folder, lock, clock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** The small files that say who this node is, and in which chain. */
    private record Membership(
            Genesis genesis,
            EpochDocuments epochs,
            NodeIdentity identity,
            Optional<ChainNodeAddresses> network,
            Optional<MutualTls> tls) {}

    private static Membership membership(NodeSettings settings, Path folder) throws IOException {
        ChainFolder own = new ChainFolder(folder);
        try {
            Genesis genesis = genesis(settings, own);
            own.markFormat();
            EpochDocuments epochs = own.epochs(genesis);
            NodeIdentity identity = own.identity(genesis, epochs);
            Optional<ChainNodeAddresses> network =
                    ChainNodeAddresses.exists(folder) ? Optional.of(ChainNodeAddresses.read(folder)) : Optional.empty();
            return new Membership(genesis, epochs, identity, network, tls(own, network));
        } catch (UnusableChainFolderException e) {
            throw e;
        } catch (IOException e) {
            throw new UnusableChainFolderException(String.valueOf(e.getMessage()), e);
        } catch (MalformedStatementException e) {
            throw new UnusableChainFolderException("a file in " + folder + " is damaged: " + e.getMessage(), e);
        }
    }

    private static ChainNode start(NodeSettings settings, Path folder, FileChannel lock, InstantSource clock)
            throws IOException {
        Membership membership = membership(settings, folder);
        Genesis genesis = membership.genesis();
        EpochDocuments epochs = membership.epochs();
        NodeIdentity identity = membership.identity();
        Optional<ChainNodeAddresses> network = membership.network();
        Optional<MutualTls> tls = membership.tls();
        // before Raft, whose threads would keep a process alive that cannot open its files
        SegmentBlockStore blocks =
                SegmentBlockStore.open(folder, genesis.chainId()).expecting(settings.seen());
        BufferedState state = BufferedState.forNode(folder.resolve("state"));
        RatisOrdering ordering = new RatisOrdering(new RatisOrdering.Settings(
                // Ratis recovers every group in its folder, so each epoch has a folder of its own.
                folder.resolve(epochs.documents().isEmpty() ? RATIS : RATIS + "-" + epochs.present(genesis)),
                genesis.chainId(),
                epochs.present(genesis),
                network.isPresent() ? identity.name() : ALONE,
                network.isPresent()
                        ? network.get().orderAddresses()
                        : // Ratis needs a port even if there is no other peer.
                        Map.of(
                                ALONE,
                                "127.0.0.1:" + NetworkFolderCreator.freePorts(1).get(0)),
                network.map(known -> founders(genesis, epochs, known)).orElse(Set.of(ALONE)),
                tls,
                network.flatMap(ChainNodeAddresses::listen)));
        Peers peers = Peers.none();
        Optional<NetworkFileWatcher> neighbours = Optional.empty();
        if (network.isPresent()) {
            TcpPeers sockets = new TcpPeers(network.get().peers(genesis.chainId(), tls));
            peers = sockets;
            neighbours = Optional.of(new NetworkFileWatcher(folder, network.get(), tls, sockets, ordering));
        }
        Node node = Node.start(new Node.Parts(
                genesis,
                identity,
                blocks,
                state,
                ordering,
                peers,
                clock,
                epochs,
                new EquivocationFolder(folder.resolve("evidence"))));
        neighbours.ifPresent(NetworkFileWatcher::watch);
        return new ChainNode(node, neighbours, lock);
    }

    /**
     * TLS with the certificates of the network; empty if the network has none. This node's own certificate must be the one that the network's
     * description names.
     */
    private static Optional<MutualTls> tls(ChainFolder own, Optional<ChainNodeAddresses> network) throws IOException {
        if (network.isEmpty() || network.get().certificates().isEmpty()) {
            return Optional.empty();
        }
        NodeCertificate certificate = own.certificate()
                .orElseThrow(() -> new IOException(
                        "this network talks by TLS, and this node has no certificate: chain.jar certificate <home>"));
        Optional<X509Certificate> known = network.get().here().certificate();
        if (!known.equals(Optional.of(certificate.certificate()))) {
            throw new IOException("network.json names another certificate of "
                    + network.get().self() + " than the one in keys/tls.pem, "
                    + NodeCertificate.fingerprint(certificate.certificate()));
        }
        return Optional.of(new MutualTls(certificate, network.get().certificates()));
    }

    /** The validators with which the Raft group of the present epoch began. A node that is the last of its network begins one by itself. */
    private static Set<String> founders(Genesis genesis, EpochDocuments epochs, ChainNodeAddresses network) {
        if (network.nodes().size() == 1) {
            return Set.of(network.self());
        }
        int count = epochs.documents().size();
        return count == 0
                ? genesis.validatorSet().names()
                : epochs.documents().get(count - 1).set().names();
    }

    private static Genesis genesis(NodeSettings settings, ChainFolder own) throws IOException {
        Path folder = own.path();
        Path file = folder.resolve("genesis.json");
        if (Files.exists(file)) {
            return Genesis.parse(Files.readAllBytes(file));
        }
        if (!settings.create()) {
            throw new UnusableChainFolderException("no chain in " + folder + ", and creating one is not allowed");
        }
        List<Genesis.Operator> operators = new ArrayList<>();
        for (int i = 1; i <= settings.operators(); i++) {
            SecretKey key = KeySeedFile.readOrCreate(settings.operatorsFolder().resolve(OPERATOR + i + ".seed"));
            operators.add(new Genesis.Operator(OPERATOR + i, key.publicKey()));
        }
        Genesis genesis = new Genesis(
                0,
                settings.origin(),
                operators,
                operators.size() / 2 + 1,
                new ValidatorSet(List.of(new VerificationKey(
                        "v1." + settings.origin(), own.voteKey().publicKey()))));
        AtomicFileWriter.write(folder.resolve("genesis.json.next"), genesis.canonical(), file);
        return genesis;
    }

    public Node node() {
        return node;
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            neighbours.ifPresent(NetworkFileWatcher::close);
            node.close();
        }
    }
}
