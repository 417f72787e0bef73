package com.jitrace.app.organisation.domainvalidation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses real sockets, with a name server and a web server on the loopback address. */
class NetworkTokensTest {
    private static final String DOMAIN = "helan.test";
    private static final String TOKEN = "jitrace-proof=abc";
    private static final char[] PASSWORD = OwnCertificate.password();

    @Test
    void aTokenInATxtRecordIsAProofForItsDomainOnly() throws IOException {
        try (NameServer server = new NameServer()) {
            server.publish("_jitrace." + DOMAIN, "v=spf1 -all", TOKEN);
            DomainTokens proofs = new NetworkTokens(Optional.of(server.address()));
            assertThat(proofs.look(DOMAIN, TOKEN)).contains(DomainTokens.Found.DNS);
            assertThat(proofs.look(DOMAIN, "jitrace-proof=other")).isEmpty();
            assertThat(proofs.look("other.test", TOKEN)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 17\r\n\r\njitrace-proof=abc",
                "HTTP/1.0 200 OK\r\n\r\n \u00ef\u00bb\u00bfjitrace-proof=abc\r\n",
                "HTTP/1.1 200\r\nTransfer-Encoding: chunked\r\n\r\n8;a=b\r\njitrace-\r\n9\r\nproof=abc\r\n0\r\n\r\n",
            })
    void aFileIsReadHoweverItWasSavedAndSent(String answer) throws IOException {
        assertThat(read(answer).text().replace("\uFEFF", "").strip()).isEqualTo(TOKEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html>",
                "HTTP/1.1 200 OK\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n99\r\njitrace-proof=abc",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
            })
    void whatIsNoWholeAnswerProvesNothing(String answer) {
        assertThatExceptionOfType(IOException.class).isThrownBy(() -> read(answer));
    }

    @Test
    void onlyTheSameFileUnderTheOtherNameOfTheSiteIsFollowed() throws IOException {
        String there = "https://www.helan.test" + WellKnownFile.PATH;
        assertThat(read("HTTP/1.1 301 Moved\r\nLocation: " + there + "\r\n\r\n").leadsTo(there))
                .isTrue();
        assertThat(read("HTTP/1.1 301 Moved\r\nLocation: https://other.test/\r\n\r\n")
                        .leadsTo(there))
                .isFalse();
        assertThat(read("HTTP/1.1 200 OK\r\nLocation: " + there + "\r\n\r\n").leadsTo(there))
                .isFalse();
    }

    private static HttpAnswer read(String answer) throws IOException {
        return HttpAnswer.read(
                new ByteArrayInputStream(answer.getBytes(StandardCharsets.ISO_8859_1)),
                System.nanoTime() + TimeUnit.MINUTES.toNanos(5));
    }

    @Test
    void theWebServersFileIsReadOnlyWithACertificateOfTheDomain(@TempDir Path folder) throws Exception {
        KeyStore own = OwnCertificate.make(folder, DOMAIN);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context(own, own)));
        server.createContext("/.well-known/jitrace.txt", exchange -> {
            // firewalls of web servers refuse callers without a name
            boolean named = exchange.getRequestHeaders().containsKey("User-Agent");
            byte[] body = (named ? TOKEN + "\n" : "refused").getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            SSLContext trusting = context(own, own);
            assertThat(WellKnownFile.ask(DOMAIN, server.getAddress(), trusting.getSocketFactory())
                            .text())
                    .isEqualTo(TOKEN);
            assertThatExceptionOfType(SSLException.class)
                    .as("a certificate of another name")
                    .isThrownBy(
                            () -> WellKnownFile.ask("other.test", server.getAddress(), trusting.getSocketFactory()));
            assertThatExceptionOfType(SSLException.class)
                    .as("a certificate that nobody vouches for")
                    .isThrownBy(() -> WellKnownFile.ask(
                            DOMAIN, server.getAddress(), SSLContext.getDefault().getSocketFactory()));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aDomainThatPointsToThisMachineProvesNothing() {
        assertThat(new NetworkTokens(Optional.of("127.0.0.1:9")).look("localhost", TOKEN))
                .isEqualTo(Optional.empty());
    }

    private static SSLContext context(KeyStore own, KeyStore trusted) throws GeneralSecurityException {
        KeyStore anchors = KeyStore.getInstance("PKCS12");
        try {
            anchors.load(null, PASSWORD);
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
        anchors.setCertificateEntry("own", trusted.getCertificate("own"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(anchors);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
