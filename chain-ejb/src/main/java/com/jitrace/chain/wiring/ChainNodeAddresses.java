package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.peer.TcpPeers;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.tls.MutualTls;
import com.jitrace.chain.tls.NodeCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The addresses of a chain's nodes: {@code network.json} beside the genesis,
 * {@code {"listen"?,"nodes":[{"cert"?,"host"?,"name","order","peer"}],"self"}}. The default host is the loopback address. With cert (DER in base64)
 * nodes use mutual TLS. Either all nodes have a certificate or none; nodes on other machines need one. A node without this file has no peers.
 *
 * @param self name of this node in the validator set
 * @param listen the address of this machine at which the node listens; empty if it is the one at which the others reach it
 */
record ChainNodeAddresses(String self, List<Place> nodes, Optional<String> listen) {
    private static final String FILE = "network.json";
    private static final int PORT_MAX = 65_535;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]{1,253}");
    private static final Pattern IPV6 = Pattern.compile("\\[[0-9A-Fa-f:.]{2,45}]");

    /**
     * @param host name or address at which the others reach the node; an IPv6 address stands in brackets
     * @param order port of Raft
     * @param peer port for votes and batches
     */
    record Place(String name, String host, int order, int peer, Optional<X509Certificate> certificate) {
        private static final String LOOPBACK = "127.0.0.1";

        /** On this machine, without TLS. */
        Place(String name, int order, int peer) {
            this(name, LOOPBACK, order, peer, Optional.empty());
        }

        Place {
            checkHost(name, host);
            if (order < 1 || order > PORT_MAX || peer < 1 || peer > PORT_MAX || order == peer) {
                throw new IllegalArgumentException(name + " has no two ports: " + order + " and " + peer);
            }
        }
    }

    /** The network of a node that listens where the others reach it. */
    ChainNodeAddresses(String self, List<Place> nodes) {
        this(self, nodes, Optional.empty());
    }

    ChainNodeAddresses {
        nodes = List.copyOf(nodes);
        listen.ifPresent(address -> checkHost(self, address));
        if (nodes.stream().noneMatch(n -> n.name().equals(self))) {
            throw new IllegalArgumentException(self + " is none of the nodes of its network");
        }
        boolean any = nodes.stream().anyMatch(n -> n.certificate().isPresent());
        for (Place node : nodes) {
            if (node.certificate().isEmpty() && (any || isElsewhere(node.host()))) {
                throw new IllegalArgumentException(
                        node.name() + " at " + node.host()
                                + " has no certificate: nodes on other machines need one (chain.jar certificate), and then all do");
            }
        }
        if (!any && listen.filter(ChainNodeAddresses::isElsewhere).isPresent()) {
            throw new IllegalArgumentException("without certificates a node listens on the loopback address, not at "
                    + listen.get() + " (chain.jar certificate)");
        }
    }

    private static void checkHost(String name, String host) {
        if (host.indexOf(':') >= 0 && !host.startsWith("[")) {
            throw new IllegalArgumentException(
                    name + " has no host: " + host + "; an IPv6 address stands in brackets, as in [2001:db8::1]");
        } else if (!NAME.matcher(host).matches() && !IPV6.matcher(host).matches()) {
            throw new IllegalArgumentException(name + " has no host: " + host);
        }
    }

    private static boolean isElsewhere(String host) {
        InetSocketAddress address = new InetSocketAddress(host, 0);
        return address.isUnresolved() || !address.getAddress().isLoopbackAddress();
    }

    static boolean exists(Path chainFolder) {
        return Files.exists(chainFolder.resolve(FILE));
    }

    static ChainNodeAddresses read(Path chainFolder) throws IOException {
        Path file = chainFolder.resolve(FILE);
        try {
            CanonicalJson object = CanonicalJson.parse(Files.readAllBytes(file));
            List<Place> places = new ArrayList<>();
            if (object.get("nodes").orElseThrow() instanceof Json.Array nodes) {
                for (Json node : nodes.values()) {
                    CanonicalJson place = (CanonicalJson) node;
                    places.add(new Place(
                            place.text("name"),
                            place.optionalText("host").orElse(Place.LOOPBACK),
                            Math.toIntExact(place.whole("order")),
                            Math.toIntExact(place.whole("peer")),
                            place.optionalText("cert").map(NodeCertificate::parse)));
                }
            }
            return new ChainNodeAddresses(object.text("self"), places, object.optionalText("listen"));
        } catch (RuntimeException e) {
            throw new IOException(
                    file + " is no description of a network: " + e.getMessage()
                            + ". It is JSON with sorted fields and no blanks; chain.jar peer, listen and forget change it",
                    e);
        }
    }

    void write(Path chainFolder) throws IOException {
        CanonicalJson object = CanonicalJson.EMPTY
                .withText("listen", listen)
                .with(
                        "nodes",
                        new Json.Array(nodes.stream()
                                .<Json>map(n -> CanonicalJson.EMPTY
                                        .withText("cert", n.certificate().map(NodeCertificate::text))
                                        .withText("host", Optional.of(n.host()).filter(h -> !h.equals(Place.LOOPBACK)))
                                        .with("name", n.name())
                                        .with("order", n.order())
                                        .with("peer", n.peer()))
                                .toList()))
                .with("self", self);
        AtomicFileWriter.write(chainFolder.resolve(FILE + ".next"), object.canonical(), chainFolder.resolve(FILE));
    }

    /** The same network from the view of another node. */
    ChainNodeAddresses as(String name) {
        return new ChainNodeAddresses(name, nodes);
    }

    /** The same network with this node added or moved. */
    ChainNodeAddresses with(Place place) {
        List<Place> more = new ArrayList<>(nodes);
        more.removeIf(n -> n.name().equals(place.name()));
        more.add(place);
        return new ChainNodeAddresses(self, more, listen);
    }

    /** The same network with this node listening at another address of its machine; empty: at its host. */
    ChainNodeAddresses listening(Optional<String> address) {
        return new ChainNodeAddresses(self, nodes, address);
    }

    /** The same network without this node; the node itself is never removed. */
    ChainNodeAddresses without(String name) {
        return new ChainNodeAddresses(
                self,
                nodes.stream()
                        .filter(n -> n.name().equals(self) || !n.name().equals(name))
                        .toList(),
                listen);
    }

    Map<String, Integer> orderPorts() {
        Map<String, Integer> ports = new TreeMap<>();
        nodes.forEach(n -> ports.put(n.name(), n.order()));
        return ports;
    }

    /** The Raft addresses of all nodes: host:port by name. */
    Map<String, String> orderAddresses() {
        Map<String, String> addresses = new TreeMap<>();
        nodes.forEach(n -> addresses.put(n.name(), n.host() + ":" + n.order()));
        return addresses;
    }

    Map<String, X509Certificate> certificates() {
        Map<String, X509Certificate> certificates = new TreeMap<>();
        nodes.forEach(n -> n.certificate().ifPresent(c -> certificates.put(n.name(), c)));
        return certificates;
    }

    Place here() {
        return nodes.stream().filter(n -> n.name().equals(self)).findFirst().orElseThrow();
    }

    /** The address at which this node listens. */
    String listeningHost() {
        return listen.orElse(here().host());
    }

    /** The other nodes by name, without looking their hosts up: that happens at each connection. */
    Map<String, InetSocketAddress> others() {
        Map<String, InetSocketAddress> others = new TreeMap<>();
        nodes.stream()
                .filter(n -> !n.name().equals(self))
                .forEach(n -> others.put(n.name(), InetSocketAddress.createUnresolved(n.host(), n.peer())));
        return others;
    }

    TcpPeers.Settings peers(String chainId, Optional<MutualTls> tls) {
        return new TcpPeers.Settings(
                self, chainId, new InetSocketAddress(listeningHost(), here().peer()), others(), tls);
    }
}
