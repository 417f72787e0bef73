package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.node.propose.BlockOrdering;
import com.jitrace.chain.wiring.OwnPorts;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where Raft listens. */
class ListeningTest {
    @TempDir
    Path folder;

    private void assertOrders(String host, String listen) throws Exception {
        int port = OwnPorts.next();
        try (RatisOrdering ordering = new RatisOrdering(new RatisOrdering.Settings(
                folder,
                "ab".repeat(32),
                0,
                "v1",
                Map.of("v1", host + ":" + port),
                Set.of("v1"),
                Optional.empty(),
                Optional.of(listen).filter(l -> !l.equals(host))))) {
            ordering.start((ofTerm, body) -> BlockOrdering.Taking.DONE);
            while (!ordering.leads()) {
                assertThat(ordering.trouble()).isEmpty();
                TimeUnit.MILLISECONDS.sleep(20);
            }
            assertThat(ordering.propose(new byte[] {1}).get()).isTrue();
            try (Socket socket = new Socket(listen, port)) {
                assertThat(socket.isConnected()).isTrue();
            }
        }
    }

    /** As behind an address translation: no machine here has the address that the others know. */
    @Test
    void itListensAtAnAddressOfThisMachineThoughTheOthersKnowAnother() throws Exception {
        assertOrders("v1.invalid", "127.0.0.1");
    }

    @Test
    void itListensAtAnIpv6Address() throws Exception {
        assertOrders("[::1]", "[::1]");
    }
}
