package com.jitrace.app.organisation.domainvalidation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProofsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "10.1.2.3",
                "172.16.0.1",
                "192.168.1.1",
                "169.254.169.254",
                "100.64.0.1",
                "0.0.0.0",
                "224.0.0.1",
                "255.255.255.255",
                "198.18.0.1",
                "::1",
                "fe80::1",
                "fd00::1",
                "ff02::1",
                "::",
                "64:ff9b::a00:1",
                "2002:a00:1::"
            })
    void noAddressInsideAnybodysNetIsAsked(String address) throws IOException {
        assertThat(PublicAddress.is(InetAddress.getByName(address))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"93.184.216.34", "8.8.8.8", "2606:2800:220:1:248:1893:25c8:1946"})
    void publicAddressesAre(String address) throws IOException {
        assertThat(PublicAddress.is(InetAddress.getByName(address))).isTrue();
    }

    @Test
    void onlyTheBeginningOfALongAnswerIsRead() throws IOException {
        byte[] answer = ("HTTP/1.0 200 OK\r\n\r\n" + "x".repeat(100_000)).getBytes(StandardCharsets.ISO_8859_1);
        assertThat(HttpAnswer.read(new ByteArrayInputStream(answer), System.nanoTime() + TimeUnit.MINUTES.toNanos(5))
                        .text())
                .hasSizeBetween(1_000, 16_384);
    }

    @Test
    void aLineOfTheFileIsAProofForItsDomainOnly(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("domain-proofs.csv");
        DomainTokens proofs = new FileTokens(file, (domain, token) -> Optional.empty());
        assertThat(proofs.look("a.example", "t")).isEmpty();
        Files.writeString(file, "a.example,t\n");
        assertThat(proofs.look("a.example", "t")).contains(DomainTokens.Found.FILE);
        assertThat(proofs.look("b.example", "t")).isEmpty();
        assertThat(proofs.look("a.example", "u")).isEmpty();
    }
}
