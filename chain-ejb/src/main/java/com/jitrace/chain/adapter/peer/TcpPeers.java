package com.jitrace.chain.adapter.peer;

import com.jitrace.chain.node.peer.NodeFormat;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.node.peer.Peers;
import com.jitrace.chain.tls.MutualTls;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;

/**
 * The other nodes over TCP, with one connection in each direction. The connecting node sends a {@link PeerGreeting};
 * then messages follow as uint32 BE length ‖ bytes ({@link PeerMessageCodec}). Connections use mutual TLS if certificates are configured. Without
 * certificates only the loopback address is allowed.
 */
public final class TcpPeers implements Peers {
    private static final System.Logger LOG = System.getLogger(TcpPeers.class.getName());
    private static final String NEED_CERTIFICATES =
            "nodes on other machines need certificates (chain.jar certificate): ";
    private static final int CONNECT_MILLIS_MAX = 1_000;
    private static final int HELLO_MILLIS_MAX = 5_000;
    private static final int CONNECTIONS_MAX = 64;
    private static final int CLOSING_MILLIS_MAX = 1_000;

    /** Finds the addresses of a host. */
    @FunctionalInterface
    interface Lookup {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /**
     * @param self this node's name
     * @param chainId 64 hex digits
     * @param here the address at which this node listens
     * @param others addresses of the other nodes by name; an unresolved one is looked up at each connection
     * @param tls authentication between nodes; may only be absent if all nodes are on the loopback address
     */
    public record Settings(
            String self,
            String chainId,
            InetSocketAddress here,
            Map<String, InetSocketAddress> others,
            Optional<MutualTls> tls) {
        public Settings {
            others = new TreeMap<>(others);
            check(tls, here);
            others.values().forEach(address -> check(tls, address));
        }

        private static void check(Optional<MutualTls> tls, InetSocketAddress address) {
            if (tls.isEmpty()
                    && !address.isUnresolved()
                    && !address.getAddress().isLoopbackAddress()) {
                throw new IllegalArgumentException(NEED_CERTIFICATES + address);
            }
        }
    }

    private final Settings settings;
    private final Lookup lookup;
    private final ServerSocket server;
    private final Map<String, PeerSendQueue> lanes = new ConcurrentSkipListMap<>();
    private Map<String, InetSocketAddress> others = Map.of();
    private final Map<Socket, String> incoming = new HashMap<>();
    private final Map<String, PeerGreeting> greetings = new ConcurrentHashMap<>();
    private Optional<Thread> acceptor = Optional.empty();
    private boolean closed;

    public TcpPeers(Settings settings) throws IOException {
        this(settings, InetAddress::getAllByName);
    }

    TcpPeers(Settings settings, Lookup lookup) throws IOException {
        this.settings = settings;
        this.lookup = lookup;
        // A channel's sockets read with one system call. Plain ones need three once they have had a timeout.
        this.server = ServerSocketChannel.open().socket();
        server.setReuseAddress(true);
        try {
            server.bind(settings.here());
        } catch (IOException e) {
            server.close();
            throw new IOException(
                    "this node cannot listen at " + settings.here() + " (" + e.getMessage()
                            + "). If the others reach it at an address that this machine does not have, name one that it has: chain.jar listen <home> <address>",
                    e);
        }
        others(settings.others());
    }

    /** Replaces the other nodes and their addresses. Messages to a node that was removed or has moved are lost if they are not sent yet. */
    public void others(Map<String, InetSocketAddress> now) {
        Map<String, InetSocketAddress> wanted = new TreeMap<>(now);
        wanted.values().forEach(address -> Settings.check(settings.tls(), address));
        synchronized (this) {
            others.forEach((name, address) -> {
                if (!address.equals(wanted.get(name))) {
                    Optional.ofNullable(lanes.remove(name)).ifPresent(PeerSendQueue::close);
                    hangUp(name);
                }
            });
            if (!closed) {
                wanted.forEach((name, address) ->
                        lanes.computeIfAbsent(name, n -> new PeerSendQueue(n, () -> dial(n, address))));
            }
            others = wanted;
        }
    }

    private void hangUp(String name) {
        incoming.forEach((socket, peer) -> {
            if (peer.equals(name)) {
                try {
                    socket.close();
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "hanging up on " + name, e);
                }
            }
        });
    }

    /** Tries each address that the host has now: it may have moved since the last connection. */
    private Socket dial(String name, InetSocketAddress place) throws IOException {
        if (!place.isUnresolved()) {
            return connected(name, place);
        }
        IOException failure = new UnknownHostException(place.getHostString());
        for (InetAddress found : lookup.addresses(place.getHostString())) {
            try {
                return connected(name, new InetSocketAddress(found, place.getPort()));
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private Socket connected(String name, InetSocketAddress address) throws IOException {
        if (settings.tls().isEmpty() && !address.getAddress().isLoopbackAddress()) {
            throw new IOException(NEED_CERTIFICATES + address);
        }
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, CONNECT_MILLIS_MAX);
            if (socket.getLocalPort() == address.getPort()) {
                throw new IOException("nobody listens at " + address + ": the system connected the port with itself");
            }
            Socket shown = socket;
            if (settings.tls().isPresent()) {
                socket.setSoTimeout(HELLO_MILLIS_MAX);
                shown = settings.tls().get().call(socket, name);
            }
            PeerGreeting.of(settings.chainId(), settings.self())
                    .write(new DataOutputStream(new BufferedOutputStream(shown.getOutputStream())));
            return shown;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void start(Listener listener) {
        acceptor = Optional.of(thread("jitrace-peers", () -> accept(listener)));
    }

    private static Thread thread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void accept(Listener listener) {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                if (kept(socket)) {
                    thread("jitrace-peer-in", () -> listen(socket, listener));
                } else {
                    socket.close();
                }
            } catch (IOException e) {
                if (!server.isClosed()) {
                    LOG.log(Level.WARNING, "accepting a peer: {0}", String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private synchronized boolean kept(Socket socket) {
        if (closed || incoming.size() >= CONNECTIONS_MAX) {
            return false;
        }
        incoming.put(socket, "");
        return true;
    }

    /** Registers the connection under the peer's name. False if the peer was removed since it introduced itself. */
    private synchronized boolean known(Socket socket, String name) {
        return lanes.containsKey(name) && incoming.replace(socket, name) != null;
    }

    private synchronized void forget(Socket socket) {
        incoming.remove(socket);
    }

    private void listen(Socket socket, Listener listener) {
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(HELLO_MILLIS_MAX);
            Optional<SSLSocket> shown = settings.tls().isPresent()
                    ? Optional.of(settings.tls().get().answer(socket))
                    : Optional.empty();
            DataInputStream in = new DataInputStream(new BufferedInputStream(
                    shown.<Socket>map(s -> s).orElse(socket).getInputStream()));
            PeerGreeting greeting = greeted(in);
            String name = greeting.name();
            if (shown.isPresent()) {
                settings.tls().get().mustBe(name, shown.get());
            }
            if (!known(socket, name)) {
                throw new IOException("not a peer any more: " + name);
            }
            if (!isUnderstood(greeting)) {
                return;
            }
            socket.setSoTimeout(0);
            while (true) {
                int length = in.readInt();
                if (length < 1 || length > PeerMessageCodec.MESSAGE_BYTES_MAX) {
                    throw new IOException("a message of " + length + " bytes");
                }
                byte[] message = in.readNBytes(length);
                if (socket.isClosed()) {
                    // a read that began before the close can still return what was sent after it
                    return;
                }
                hand(listener, name, PeerMessageCodec.decode(message));
            }
        } catch (EOFException e) {
            LOG.log(Level.DEBUG, "a peer hung up", e);
        } catch (IOException e) {
            if (!server.isClosed()) {
                LOG.log(Level.INFO, "a peer is not heard any more: {0}", String.valueOf(e.getMessage()));
            }
        } finally {
            forget(socket);
        }
    }

    /** If a message makes this node fail, the connection must survive, or the peer would not be heard any more. */
    private void hand(Listener listener, String name, PeerMessage message) {
        try {
            listener.heard(name, message);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "hearing " + name, e);
        }
    }

    private PeerGreeting greeted(DataInputStream in) throws IOException {
        PeerGreeting greeting = PeerGreeting.read(in);
        if (!greeting.chainId().equals(settings.chainId()) || !lanes.containsKey(greeting.name())) {
            throw new IOException("not a peer of this chain: " + greeting.name());
        }
        return greeting;
    }

    /** A peer of another version connects again and again, so it is logged only the first time. */
    private boolean isUnderstood(PeerGreeting greeting) {
        boolean isNew = !greeting.equals(greetings.put(greeting.name(), greeting));
        if (isNew && greeting.format() != NodeFormat.VERSION) {
            LOG.log(
                    Level.ERROR,
                    "{0} runs {1} version of JiTrace and is ignored: run the same version on all nodes",
                    greeting.name(),
                    greeting.format() > NodeFormat.VERSION ? "a newer" : "an older");
        }
        return greeting.format() == NodeFormat.VERSION;
    }

    @Override
    public List<String> names() {
        return List.copyOf(lanes.keySet());
    }

    @Override
    public int rulesOf(String name) {
        return Optional.ofNullable(greetings.get(name)).map(PeerGreeting::rules).orElse(0);
    }

    @Override
    public Set<String> withNewerVersion() {
        return greetings.values().stream()
                .filter(greeting -> greeting.format() > NodeFormat.VERSION)
                .map(PeerGreeting::name)
                .collect(Collectors.toSet());
    }

    @Override
    public void send(String to, PeerMessage message) {
        PeerSendQueue lane = lanes.get(to);
        if (lane == null) {
            LOG.log(Level.DEBUG, "{0} is no peer any more", to);
            return;
        }
        lane.send(PeerMessageCodec.framed(message));
    }

    @Override
    public void sendToAll(PeerMessage message) {
        byte[] frame = PeerMessageCodec.framed(message);
        lanes.values().forEach(lane -> lane.send(frame));
    }

    @Override
    public void close() {
        List<Socket> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(incoming.keySet());
        }
        lanes.values().forEach(PeerSendQueue::close);
        try {
            server.close();
            for (Socket socket : open) {
                socket.close();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "closing the sockets: {0}", String.valueOf(e.getMessage()));
        }
        awaitAcceptor();
    }

    /** The operating system keeps the port in use while a thread is in accept, slightly longer than the socket is open. */
    private void awaitAcceptor() {
        try {
            if (acceptor.isPresent()) {
                acceptor.get().join(CLOSING_MILLIS_MAX);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The loopback address with this port. */
    public static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
