package com.jitrace.acceptance.browser;

import com.jitrace.app.organisation.domainvalidation.OwnCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Debian's nginx on loopback in front of the product, set up as the manual says, with a self-signed certificate. */
final class TlsProxy implements AutoCloseable {
    private static final String MANUAL = "docs/operate/install.md";
    private final Nginx nginx;
    private final int port;
    private final SSLSocketFactory visitors;

    private TlsProxy(Nginx nginx, int port, SSLSocketFactory visitors) {
        this.nginx = nginx;
        this.port = port;
        this.visitors = visitors;
    }

    static TlsProxy start(Path folder, String name, String to) throws IOException {
        Files.createDirectories(folder);
        SSLSocketFactory visitors = trusting(certificate(folder, name));
        int port = Nginx.freePort();
        return new TlsProxy(
                Nginx.start(
                        folder,
                        port,
                        Nginx.sample(
                                MANUAL,
                                Map.of(
                                        "listen 443 ssl",
                                        "listen 127.0.0.1:" + port + " ssl",
                                        "trace.example.com",
                                        name,
                                        "/etc/ssl/trace.pem",
                                        folder.resolve("certificate.pem").toString(),
                                        "/etc/ssl/trace.key",
                                        folder.resolve("key.pem").toString(),
                                        "http://127.0.0.1:8080",
                                        to))),
                port,
                visitors);
    }

    int port() {
        return port;
    }

    /** A connection of a visitor from this address; on Linux all of 127.0.0.0/8 is this machine. */
    Socket visit(String from) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        Socket plain = new Socket(here, port, InetAddress.getByName(from), 0);
        return visitors.createSocket(plain, here.getHostAddress(), port, true);
    }

    private static SSLSocketFactory trusting(Certificate certificate) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(OwnCertificate.ALIAS, certificate);
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("trust in the proxy's certificate", e);
        }
    }

    /** Writes certificate and key as PEM files, which nginx needs. */
    private static Certificate certificate(Path folder, String name) throws IOException {
        KeyStore keys = OwnCertificate.make(folder, name);
        try {
            pem(
                    folder.resolve("certificate.pem"),
                    "CERTIFICATE",
                    keys.getCertificate(OwnCertificate.ALIAS).getEncoded());
            pem(
                    folder.resolve("key.pem"),
                    "PRIVATE KEY",
                    keys.getKey(OwnCertificate.ALIAS, OwnCertificate.password()).getEncoded());
            return keys.getCertificate(OwnCertificate.ALIAS);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of " + name, e);
        }
    }

    private static void pem(Path file, String kind, byte[] content) throws IOException {
        String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        Files.writeString(file, "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n");
    }

    @Override
    public void close() {
        nginx.close();
    }
}
