package com.jitrace.app.organisation.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmtpOverTlsIT {
    @Test
    void mailGoesOnlyToAServerWithATrustedCertificateForItsNameAndWithTheRightLogin(@TempDir Path folder)
            throws Exception {
        SSLContext own = selfSigned(folder.resolve("localhost.p12"));
        SSLContext usual = SSLContext.getDefault();
        try (SmtpServer server = new SmtpServer(own.getServerSocketFactory())) {
            assertThatThrownBy(() -> send(server, "localhost", SmtpServer.PASSWORD))
                    .hasCauseInstanceOf(SSLHandshakeException.class);
            SSLContext.setDefault(own);
            assertThatThrownBy(() -> send(server, "127.0.0.1", SmtpServer.PASSWORD))
                    .isInstanceOf(MessagingException.class);
            assertThatThrownBy(() -> send(server, "localhost", "a guess"))
                    .isInstanceOf(AuthenticationFailedException.class);
            send(server, "localhost", SmtpServer.PASSWORD);
            assertThat(server.to("reader@post.example")).hasSize(1);
        } finally {
            SSLContext.setDefault(usual);
        }
    }

    @Test
    void aLocalServerGetsTheLoginThatItOffersOnlyAfterStartTls(@TempDir Path folder) throws Exception {
        try (SmtpServer server = new SmtpServer()) {
            server.offerStartTls(selfSigned(folder.resolve("localhost.p12")));
            send(server.url(), SmtpServer.PASSWORD);
            assertThat(server.logins()).hasSize(1);
        }
    }

    private static void send(SmtpServer server, String host, String password) throws MessagingException {
        send(URI.create("smtps://" + host + ":" + server.url().getPort()), password);
    }

    private static void send(URI server, String password) throws MessagingException {
        MimeMessage message = new MimeMessage(Session.getInstance(new Properties()));
        message.setFrom("trace@post.example");
        message.setRecipients(Message.RecipientType.TO, "reader@post.example");
        message.setText("over TLS");
        new SmtpTransport(server, URI.create("https://id.test.example"), "trace", password).send(message);
    }

    private static SSLContext selfSigned(Path file) throws Exception {
        List<String> keytool = new ArrayList<>(
                List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString()));
        keytool.addAll(List.of(
                "-genkeypair -keyalg EC -storepass changeit -dname CN=localhost -ext san=dns:localhost".split(" ")));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, "changeit".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
