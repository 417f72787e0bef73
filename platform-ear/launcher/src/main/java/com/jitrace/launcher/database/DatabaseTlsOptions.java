package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The protection of database connections, as options for every URL of the server. On this machine TLS is used if the server offers it. Any other
 * server must use TLS and prove its identity.
 *
 * <p>The system's own key and trust stores are never used: with the driver's fallback to them, the connection pool inside Payara cannot connect.
 */
final class DatabaseTlsOptions {
    /** Not a secret: the store contains only public certificates. */
    private static final String STORE_PASSWORD = "certificates";

    private static final String JDK_STORE_PASSWORD = "changeit";
    private static final Pattern LOOPBACK =
            Pattern.compile("jdbc:mysql://(localhost|127\\.[0-9.]+|\\[::1])(:[0-9]+)?/");
    private static final String OWN_STORES_ONLY = "fallbackToSystemKeyStore=false&fallbackToSystemTrustStore=false";

    private DatabaseTlsOptions() {}

    /**
     * Options for the driver, without a leading separator.
     *
     * @param stores folder for the file that holds JITRACE_DB_CA in the driver's format
     */
    static String options(External choice, Path stores) {
        if (choice.authorities().isPresent()) {
            Path store = stores.resolve(
                    "database-authorities" + (choice.number() == External.FIRST ? "" : "-" + choice.number()) + ".jks");
            boolean namesItsServers = writeStore(choice.authorities().get(), store, choice.setting("CA")).stream()
                    .allMatch(DatabaseTlsOptions::isOfOneServer);
            return "sslMode=" + (namesItsServers ? "VERIFY_CA&" : "VERIFY_IDENTITY&") + trusting(store, STORE_PASSWORD);
        }
        if (LOOPBACK.matcher(choice.url()).matches()) {
            return "sslMode=PREFERRED&allowPublicKeyRetrieval=true&" + OWN_STORES_ONLY;
        }
        Path ofTheJdk = Path.of(System.getProperty("java.home"), "lib/security/cacerts");
        return "sslMode=VERIFY_IDENTITY&" + trusting(ofTheJdk, JDK_STORE_PASSWORD);
    }

    /** A MySQL server generates an authority for itself alone, and its certificate has no host name. Any other one may vouch for strangers too. */
    private static boolean isOfOneServer(Certificate authority) {
        return authority instanceof X509Certificate x509
                && x509.getSubjectX500Principal().getName().matches("CN=MySQL_Server_.*_Auto_Generated_CA_Certificate");
    }

    private static String trusting(Path store, String password) {
        return "trustCertificateKeyStoreType=JKS&trustCertificateKeyStorePassword=" + password
                + "&trustCertificateKeyStoreUrl="
                + URLEncoder.encode(store.toUri().toString(), StandardCharsets.UTF_8) + "&" + OWN_STORES_ONLY;
    }

    /** Converts a PEM file of certificates into the format that the driver reads, and returns them. */
    private static List<Certificate> writeStore(Path pem, Path store, String setting) {
        try (InputStream in = Files.newInputStream(pem)) {
            Collection<? extends Certificate> authorities =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (authorities.isEmpty()) {
                throw new StartFailedException(setting + " holds no certificate: " + pem);
            }
            KeyStore trusted = KeyStore.getInstance("JKS");
            trusted.load(null, null);
            for (Certificate authority : authorities) {
                trusted.setCertificateEntry("authority-" + trusted.size(), authority);
            }
            try (OutputStream out = Files.newOutputStream(store)) {
                trusted.store(out, STORE_PASSWORD.toCharArray());
            }
            return List.copyOf(authorities);
        } catch (IOException | GeneralSecurityException e) {
            throw new StartFailedException(
                    setting + " must be a file of certificates in PEM, and " + pem + " cannot be read as one: "
                            + e.getMessage(),
                    e);
        }
    }
}
