package com.jitrace.chain.adapter.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.node.peer.NodeFormat;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.wiring.OwnPorts;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TcpPeersTest {
    private static final String CHAIN = "c".repeat(64);

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    /**
     * A port below the range of outgoing connections. Connecting to a port of that range while no server listens may connect the socket to itself.
     */
    private static InetSocketAddress free() throws IOException {
        return TcpPeers.loopback(OwnPorts.next());
    }

    private TcpPeers peers(String self, InetSocketAddress here, String other, InetSocketAddress there)
            throws IOException {
        TcpPeers peers = new TcpPeers(new TcpPeers.Settings(self, CHAIN, here, Map.of(other, there), Optional.empty()));
        peers.start((from, message) -> heard.add(from + " to " + self + ": " + message));
        return peers;
    }

    private String next() throws InterruptedException {
        String said = heard.poll(120, TimeUnit.SECONDS);
        return said == null ? "nothing" : said;
    }

    @Test
    void twoNodesHearEachOtherAlsoAfterOneWasAway() throws Exception {
        InetSocketAddress one = free();
        InetSocketAddress two = free();
        try (TcpPeers first = peers("v1", one, "v2", two)) {
            assertThat(first.rulesOf("v2")).isZero();
            first.send("v2", new PeerMessage.Ask(1));
            try (TcpPeers second = peers("v2", two, "v1", one)) {
                second.send("v1", new PeerMessage.Ask(7));
                // The first node's message may have waited until the second one listened, so the order of arrival is
                // not certain.
                while (!heard.contains("v2 to v1: Ask[fromHeight=7]")
                        || heard.stream().noneMatch(m -> m.startsWith("v1 to v2: Ask"))) {
                    first.send("v2", new PeerMessage.Ask(2));
                    TimeUnit.MILLISECONDS.sleep(20);
                }
            }
            assertThat(first.rulesOf("v2")).isEqualTo(ChainLimits.RULES_VERSION);
            heard.clear();
            try (TcpPeers again = peers("v2", two, "v1", one)) {
                assertThat(again.names()).containsExactly("v1");
                while (heard.isEmpty()) {
                    first.send("v2", new PeerMessage.Ask(3));
                    TimeUnit.MILLISECONDS.sleep(20);
                }
                assertThat(next()).startsWith("v1 to v2: Ask");
            }
        }
    }

    /** The neighbour's machine has no name yet when this node starts, and comes back with another address later. */
    @Test
    void aNeighboursNameIsLookedUpAtEachConnection() throws Exception {
        InetSocketAddress one = free();
        InetSocketAddress two = free();
        Map<String, String> names = new ConcurrentHashMap<>();
        TcpPeers.Settings settings = new TcpPeers.Settings(
                "v1",
                CHAIN,
                one,
                Map.of("v2", InetSocketAddress.createUnresolved("v2.invalid", two.getPort())),
                Optional.empty());
        try (TcpPeers first = new TcpPeers(settings, host -> {
            String known = names.get(host);
            if (known == null) {
                throw new UnknownHostException(host);
            }
            return InetAddress.getAllByName(known);
        })) {
            first.send("v2", new PeerMessage.Ask(1));
            for (String now : List.of("127.0.0.1", "[::1]")) {
                heard.clear();
                try (TcpPeers second = peers("v2", new InetSocketAddress(now, two.getPort()), "v1", one)) {
                    assertThat(second.names()).containsExactly("v1");
                    names.put("v2.invalid", now);
                    while (heard.isEmpty()) {
                        first.send("v2", new PeerMessage.Ask(2));
                        TimeUnit.MILLISECONDS.sleep(20);
                    }
                    assertThat(next()).startsWith("v1 to v2: Ask");
                }
            }
        }
    }

    @Test
    void aStrangerAndAnotherChainAreHungUpOn() throws Exception {
        InetSocketAddress here = free();
        try (TcpPeers peers = peers("v1", here, "v2", free())) {
            assertThat(peers.names()).containsExactly("v2");
            for (String[] hello : new String[][] {
                {hello(NodeFormat.VERSION), CHAIN, "v9"},
                {hello(NodeFormat.VERSION), "d".repeat(64), "v2"},
                {"hello", CHAIN, "v2"}
            }) {
                try (Socket socket = new Socket(here.getAddress(), here.getPort())) {
                    assertThat(hungUp(socket, hello))
                            .as(String.join(" ", hello))
                            .isTrue();
                }
            }
            assertThat(heard).isEmpty();
        }
    }

    @Test
    void aPeerOfAnotherVersionIsNotHeardAndANewerOneIsNamed() throws Exception {
        InetSocketAddress here = free();
        try (TcpPeers peers = peers("v1", here, "v2", free())) {
            for (int format : new int[] {NodeFormat.VERSION + 1, NodeFormat.VERSION - 1}) {
                try (Socket socket = new Socket(here.getAddress(), here.getPort())) {
                    assertThat(hungUp(socket, hello(format), CHAIN, "v2")).isTrue();
                }
                assertThat(peers.withNewerVersion().contains("v2")).isEqualTo(format > NodeFormat.VERSION);
            }
            assertThat(heard).isEmpty();
        }
    }

    private static String hello(int format) {
        return "jitrace/v" + format + "/peer";
    }

    /** The set of validators changes while the node runs. */
    @Test
    void whoComesLaterIsHeardAndWhoIsForgottenIsHungUpOn() throws Exception {
        InetSocketAddress one = free();
        InetSocketAddress two = free();
        InetSocketAddress three = free();
        try (TcpPeers first = peers("v1", one, "v2", two);
                TcpPeers third = peers("v3", three, "v1", one)) {
            first.others(Map.of("v2", two, "v3", three));
            assertThat(first.names()).containsExactly("v2", "v3");
            while (heard.stream().noneMatch(m -> m.startsWith("v3 to v1"))
                    || heard.stream().noneMatch(m -> m.startsWith("v1 to v3"))) {
                first.send("v3", new PeerMessage.Ask(1));
                third.send("v1", new PeerMessage.Ask(2));
                TimeUnit.MILLISECONDS.sleep(20);
            }
            first.others(Map.of("v2", two));
            assertThat(first.names()).containsExactly("v2");
            // A message to a node that was just removed does no harm.
            first.send("v3", new PeerMessage.Ask(3));
            heard.clear();
            third.send("v1", new PeerMessage.Ask(4));
            try (TcpPeers second = peers("v2", two, "v1", one)) {
                while (heard.stream().noneMatch(m -> m.startsWith("v2 to v1"))) {
                    second.send("v1", new PeerMessage.Ask(5));
                    third.send("v1", new PeerMessage.Ask(6));
                    TimeUnit.MILLISECONDS.sleep(20);
                }
            }
            // What was read before the removal may still be handed over.
            assertThat(heard).noneMatch(m -> m.startsWith("v3 to v1") && !m.endsWith("Ask[fromHeight=2]"));
        }
    }

    /** If the server closes the connection early, writing already fails. */
    private static boolean hungUp(Socket socket, String... hello) {
        try {
            // in one write, because the node may hang up after the first bytes
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            for (String word : hello) {
                out.writeUTF(word);
            }
            out.writeInt(ChainLimits.RULES_VERSION);
            byte[] message = PeerMessageCodec.encode(new PeerMessage.Ask(1));
            out.writeInt(message.length);
            out.write(message);
            out.flush();
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return true;
        }
    }

    @Test
    void otherMachinesAreRefusedWithoutCertificates() {
        InetSocketAddress elsewhere = new InetSocketAddress("192.0.2.1", 9_000);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TcpPeers.Settings("v1", CHAIN, elsewhere, Map.of(), Optional.empty()))
                .withMessageContaining("need certificates");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TcpPeers.Settings(
                        "v1", CHAIN, TcpPeers.loopback(1), Map.of("v2", elsewhere), Optional.empty()))
                .withMessageContaining("need certificates");
    }
}
