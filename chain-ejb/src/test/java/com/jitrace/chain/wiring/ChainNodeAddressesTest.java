package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.jitrace.chain.tls.NodeCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code network.json} may say about addresses. */
class ChainNodeAddressesTest {
    private static final String CHAIN = "c".repeat(64);
    private static final String OLD =
            "{\"nodes\":[{\"name\":\"v1\",\"order\":7001,\"peer\":7002},{\"name\":\"v2\",\"order\":7003,\"peer\":7004}],\"self\":\"v1\"}";

    @TempDir
    Path folder;

    private ChainNodeAddresses.Place place(String name, String host, int port) throws IOException {
        NodeCertificate certificate = new ChainFolder(folder.resolve(name)).certificate(name);
        return new ChainNodeAddresses.Place(name, host, port, port + 1, Optional.of(certificate.certificate()));
    }

    private ChainNodeAddresses writtenAndRead(ChainNodeAddresses network) throws IOException {
        network.write(folder);
        return ChainNodeAddresses.read(folder);
    }

    @Test
    void aFileWithoutAListenAddressStaysAsItIsAndTheNodeListensAtItsHost() throws IOException {
        Files.writeString(folder.resolve("network.json"), OLD);
        ChainNodeAddresses network = ChainNodeAddresses.read(folder);
        assertThat(network.peers(CHAIN, Optional.empty()).here()).isEqualTo(new InetSocketAddress("127.0.0.1", 7002));
        network.write(folder);
        assertThat(Files.readString(folder.resolve("network.json"), StandardCharsets.UTF_8))
                .isEqualTo(OLD);
    }

    @Test
    void aNodeListensApartFromTheAddressAtWhichTheOthersReachIt() throws IOException {
        ChainNodeAddresses network = writtenAndRead(
                new ChainNodeAddresses("v1", List.of(place("v1", "v1.invalid", 7001), place("v2", "v2.invalid", 7003)))
                        .listening(Optional.of("127.0.0.1")));
        assertThat(network.orderAddresses()).containsEntry("v1", "v1.invalid:7001");
        assertThat(network.peers(CHAIN, Optional.empty()).here()).isEqualTo(new InetSocketAddress("127.0.0.1", 7002));
        // the address is this machine's: changes of the neighbours keep it, and no other node takes it over
        assertThat(network.without("v2").with(place("v3", "v3.invalid", 7005)).listen())
                .contains("127.0.0.1");
        assertThat(network.as("v2").listen()).isEmpty();
        assertThat(network.listening(Optional.empty()).listen()).isEmpty();
    }

    @Test
    void aNodeThatIsToldItsOwnAddressStandsThereOnce() throws IOException {
        Files.writeString(folder.resolve("network.json"), OLD);
        ChainNodeAddresses moved =
                writtenAndRead(ChainNodeAddresses.read(folder).with(new ChainNodeAddresses.Place("v1", 7011, 7012)));
        assertThat(moved.nodes()).hasSize(2);
        assertThat(moved.peers(CHAIN, Optional.empty()).here().getPort()).isEqualTo(7012);
    }

    @Test
    void anIpv6AddressStandsInBrackets() throws IOException {
        ChainNodeAddresses network = writtenAndRead(new ChainNodeAddresses(
                "v1",
                List.of(
                        new ChainNodeAddresses.Place("v1", "[::1]", 7001, 7002, Optional.empty()),
                        new ChainNodeAddresses.Place("v2", "[::1]", 7003, 7004, Optional.empty()))));
        assertThat(network.orderAddresses()).containsEntry("v2", "[::1]:7003");
        assertThat(network.others()).containsEntry("v2", InetSocketAddress.createUnresolved("[::1]", 7004));
        assertThat(network.peers(CHAIN, Optional.empty()).here()).isEqualTo(new InetSocketAddress("::1", 7002));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ChainNodeAddresses.Place("v2", "::1", 7003, 7004, Optional.empty()))
                .withMessageContaining("in brackets");
    }

    @Test
    void withoutCertificatesANodeListensOnTheLoopbackAddressOnly() throws IOException {
        Files.writeString(folder.resolve("network.json"), "{\"listen\":\"0.0.0.0\"," + OLD.substring(1));
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> ChainNodeAddresses.read(folder))
                .withMessageContaining("0.0.0.0")
                .withMessageContaining("chain.jar certificate");
    }
}
