package com.jitrace.chain.wiring;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.tls.NodeCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the folder of a further node of a network, and further vote keys for a node. Neither makes the node a validator: the operators do that
 * with a governance entry that contains the printed key.
 */
public final class MemberFolderCreator {
    private static final String LOOPBACK = "127.0.0.1";

    private MemberFolderCreator() {}

    /**
     * The new node.
     *
     * @param vkey its vote key, for the operators
     * @param order port of its Raft
     * @param peer port for votes and batches
     * @param certificate its certificate for the other nodes, DER in base64; empty if this network uses none
     */
    public record Joined(VerificationKey vkey, int order, int peer, Optional<String> certificate) {}

    /**
     * Creates a node with an unused name, its own key, the chain's genesis and its epochs. A member that was alone until now gets addresses; it must be stopped.
     *
     * @param home data folder of the new node
     * @param memberHome data folder of any node of the network
     */
    public static Joined join(Path home, Path memberHome) throws IOException {
        Path folder = home.resolve("chain");
        if (Files.exists(folder.resolve("genesis.json"))) {
            throw new IOException("there is a chain in " + folder + " already");
        }
        Path member = memberHome.resolve("chain");
        Genesis genesis = Genesis.parse(Files.readAllBytes(member.resolve("genesis.json")));
        ChainNodeAddresses known = ChainNodeAddresses.exists(member)
                ? ChainNodeAddresses.read(member)
                : SingleNodeUpgrade.open(memberHome);
        int number = genesis.validators().size() + 1;
        while (known.orderPorts().containsKey(name(number, genesis))) {
            number++;
        }
        String name = name(number, genesis);
        SecretKey vote = KeySeedFile.readOrCreate(VoteKeyFiles.first(folder));
        List<Integer> ports = NetworkFolderCreator.freePorts(
                2,
                known.nodes().stream()
                        .flatMap(node -> Stream.of(node.order(), node.peer()))
                        .collect(Collectors.toSet()));
        ChainNodeAddresses.Place place = new ChainNodeAddresses.Place(
                name,
                LOOPBACK,
                ports.get(0),
                ports.get(1),
                known.certificates().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new ChainFolder(folder).certificate(name).certificate()));
        known.with(place).as(name).write(folder);
        // without them it would stop at the first block of a later epoch
        for (EpochDocument document : new ChainFolder(member).epochs(genesis).documents()) {
            new ChainFolder(folder).install(document);
        }
        AtomicFileWriter.write(
                folder.resolve("genesis.json.next"), genesis.canonical(), folder.resolve("genesis.json"));
        return new Joined(
                new VerificationKey(name, vote.publicKey()),
                place.order(),
                place.peer(),
                place.certificate().map(NodeCertificate::text));
    }

    private static String name(int number, Genesis genesis) {
        return "v" + number + "." + genesis.origin();
    }

    /** The name of this chain folder's node in its network; empty if it has no peers. */
    public static Optional<String> nameIn(Path chainFolder) throws IOException {
        return ChainNodeAddresses.exists(chainFolder)
                ? Optional.of(ChainNodeAddresses.read(chainFolder).self())
                : Optional.empty();
    }

    /** Tells a node the address of another one on the same machine, which needs no certificate. The node may be running. */
    public static void tell(Path home, String name, int order, int peer) throws IOException {
        tell(home, name, LOOPBACK, order, peer, Optional.empty());
    }

    /**
     * Tells a node the address of another one. The node may be running.
     *
     * @param certificate DER in base64; if empty, a certificate that is known already stays
     * @throws IllegalArgumentException if the text is not a certificate, or if only some nodes of the network would have one
     */
    public static void tell(Path home, String name, String host, int order, int peer, Optional<String> certificate)
            throws IOException {
        Path folder = home.resolve("chain");
        ChainNodeAddresses known = ChainNodeAddresses.read(folder);
        known.with(new ChainNodeAddresses.Place(
                        name,
                        host,
                        order,
                        peer,
                        certificate
                                .map(NodeCertificate::parse)
                                .or(() ->
                                        Optional.ofNullable(known.certificates().get(name)))))
                .write(folder);
    }

    /**
     * Sets the address of its machine at which a node listens, from its next start on.
     *
     * @param address empty: the one at which the others reach it
     */
    public static void listen(Path home, Optional<String> address) throws IOException {
        Path folder = home.resolve("chain");
        ChainNodeAddresses.read(folder).listening(address).write(folder);
    }

    /** Returns the node's certificate for the other nodes, DER in base64; creates it if there is none. */
    public static String certificate(Path home) throws IOException {
        Path folder = home.resolve("chain");
        return new ChainFolder(folder)
                .certificate(ChainNodeAddresses.read(folder).self())
                .text();
    }

    /**
     * Sets the certificates of several nodes at once, because either all nodes of a network have one or none. The node must be stopped.
     *
     * @param certificates DER in base64, by name
     */
    public static void secure(Path home, Map<String, String> certificates) throws IOException {
        Path folder = home.resolve("chain");
        ChainNodeAddresses known = ChainNodeAddresses.read(folder);
        new ChainNodeAddresses(
                        known.self(),
                        known.nodes().stream()
                                .map(n -> new ChainNodeAddresses.Place(
                                        n.name(),
                                        n.host(),
                                        n.order(),
                                        n.peer(),
                                        Optional.ofNullable(certificates.get(n.name()))
                                                .map(NodeCertificate::parse)
                                                .or(n::certificate)))
                                .toList(),
                        known.listen())
                .write(folder);
    }

    /** Removes another node that will not come back from a node's network. */
    public static void forget(Path home, String name) throws IOException {
        Path folder = home.resolve("chain");
        ChainNodeAddresses known = ChainNodeAddresses.read(folder);
        if (name.equals(known.self())) {
            throw new IOException("a node does not forget itself: " + name);
        } else if (!known.orderPorts().containsKey(name)) {
            throw new IOException("no node is called " + name + " in " + folder + ", only "
                    + known.orderPorts().keySet());
        }
        known.without(name).write(folder);
    }

    /** Adds a vote key to a node. After its next start the node votes with this key as soon as the validator set contains it. */
    public static VerificationKey nextKey(Path home) throws IOException {
        Path folder = home.resolve("chain");
        String name = ChainNodeAddresses.read(folder).self();
        return new VerificationKey(name, VoteKeyFiles.addTo(folder).publicKey());
    }
}
