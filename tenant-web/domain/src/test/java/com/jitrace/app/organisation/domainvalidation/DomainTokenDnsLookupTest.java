package com.jitrace.app.organisation.domainvalidation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundPolicy;
import com.jitrace.app.testing.TestReceiver;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses real sockets, with a name server and a web server on the loopback address. */
class DomainTokenDnsLookupTest {
    private static final String DOMAIN = "helan.test";
    private static final String TOKEN = "jitrace-proof=abc";
    private static final char[] PASSWORD = OwnCertificate.password();

    private final List<String> asked = new ArrayList<>();

    @Test
    void aTokenInATxtRecordIsAProofForItsDomainOnly() throws IOException {
        try (NameServer server = new NameServer()) {
            server.publish("_jitrace." + DOMAIN, "v=spf1 -all", TOKEN);
            DomainTokenLookup proofs = new DomainTokenDnsLookup(Optional.of(server.address()), TestReceiver.guard());
            assertThat(proofs.look(DOMAIN, TOKEN)).contains(DomainTokenLookup.Found.DNS);
            assertThat(proofs.look(DOMAIN, "jitrace-proof=other")).isEmpty();
            assertThat(proofs.look("other.test", TOKEN)).isEmpty();
        }
    }

    @Test
    void theFileIsReadOnlyFromAnAllowedServerWithACertificateOfTheDomain(@TempDir Path folder) throws Exception {
        KeyStore own = OwnCertificate.make(folder, DOMAIN);
        SSLContext trusting = context(own, own);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(trusting));
        String port = ":" + server.getAddress().getPort();
        AtomicReference<String> movedTo = new AtomicReference<>("");
        server.createContext(WellKnownFileReader.PATH, exchange -> {
            exchange.getResponseHeaders().set("Location", "https://" + movedTo.get() + port + WellKnownFileReader.PATH);
            exchange.sendResponseHeaders("".equals(movedTo.get()) ? 200 : 301, 0);
            // firewalls of web servers refuse callers without a name
            boolean named = exchange.getRequestHeaders().containsKey("User-Agent");
            exchange.getResponseBody()
                    .write((named ? "\uFEFF" + TOKEN + "\r\n" : "refused").getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            OutboundPolicy loopback = new OutboundPolicy(Set.of(), true);
            WellKnownFileReader file = file(loopback, trusting);
            assertThat(file.read(DOMAIN + port)).contains(TOKEN);
            assertThat(file.read("other.test" + port))
                    .as("a certificate of another name")
                    .isEmpty();
            assertThat(file(loopback, SSLContext.getDefault()).read(DOMAIN + port))
                    .as("a certificate that nobody vouches for")
                    .isEmpty();
            assertThat(file(OutboundPolicy.PUBLIC_ONLY, trusting).read(DOMAIN + port))
                    .as("a domain that points to this machine")
                    .isEmpty();

            asked.clear();
            for (String host : List.of("other.test", "www." + DOMAIN)) {
                movedTo.set(host);
                assertThat(file.read(DOMAIN + port)).isEmpty();
            }
            assertThat(asked)
                    .as("only the other name of the site is followed")
                    .containsExactly(DOMAIN, DOMAIN, "www." + DOMAIN);
        } finally {
            server.stop(0);
        }
    }

    private WellKnownFileReader file(OutboundPolicy policy, SSLContext tls) {
        return new WellKnownFileReader(new OutboundGuard(
                policy,
                host -> {
                    asked.add(host);
                    return List.of(InetAddress.getLoopbackAddress());
                },
                () -> tls));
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
