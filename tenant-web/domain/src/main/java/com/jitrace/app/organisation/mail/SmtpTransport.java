package com.jitrace.app.organisation.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** Hands messages to a mail server. TLS with a checked certificate is required unless the server is on this machine. */
public final class SmtpTransport implements MailTransport {
    private static final int ANSWER_MILLIS_MAX = 30_000;
    private static final int STARTTLS_PORT = 587;
    private static final int TLS_PORT = 465;

    private final Properties properties;
    private final String user;
    private final String password;
    private final Optional<MailOAuthTokens> tokens;

    /**
     * @param server smtp://host[:port] or smtps://host[:port]
     * @param site the public address, whose host name it greets with
     * @param user "" for a server that wants no login
     */
    public SmtpTransport(URI server, URI site, String user, String password) {
        this(server, site, user, password, Optional.empty());
    }

    /** @param tokens for XOAUTH2, in place of the password */
    public SmtpTransport(URI server, URI site, String user, String password, Optional<MailOAuthTokens> tokens) {
        this.properties = properties(server);
        this.user = user;
        this.password = password;
        this.tokens = tokens;
        // the library's default is the machine's name, which in a container is too short for many servers
        properties.setProperty("mail.smtp.localhost", greetingName(site.getHost()));
        if (tokens.isPresent()) {
            properties.setProperty("mail.smtp.auth.mechanisms", "XOAUTH2");
        }
        if (!user.isEmpty() && "smtp".equals(server.getScheme()) && isLocal(server)) {
            // a local server may offer the login only after STARTTLS, and its certificate is for another name
            properties.setProperty("mail.smtp.starttls.enable", "true");
            properties.setProperty("mail.smtp.ssl.trust", "*");
            properties.setProperty("mail.smtp.ssl.checkserveridentity", "false");
        }
    }

    /** An IP address is written as an address literal (RFC 5321, section 4.1.3). */
    private static String greetingName(String host) {
        if (host.startsWith("[")) {
            return host.replace("[", "[IPv6:");
        }
        return host.matches("[0-9.]+") ? "[" + host + "]" : host;
    }

    private static boolean isLocal(URI server) {
        return Set.of("127.0.0.1", "localhost").contains(server.getHost());
    }

    static Properties properties(URI server) {
        boolean tls = "smtps".equals(server.getScheme());
        if (server.getHost() == null || !(tls || "smtp".equals(server.getScheme()))) {
            throw new IllegalArgumentException("JITRACE_MAIL_SERVER must look like smtp://mail.example.com:587");
        }
        boolean upgrade = !tls && !isLocal(server);
        Properties all = new Properties();
        Map.<String, Object>of(
                        "host",
                        server.getHost(),
                        "port",
                        server.getPort() > 0 ? server.getPort() : tls ? TLS_PORT : STARTTLS_PORT,
                        "ssl.enable",
                        tls,
                        "ssl.checkserveridentity",
                        true,
                        "starttls.enable",
                        upgrade,
                        "starttls.required",
                        upgrade,
                        "connectiontimeout",
                        ANSWER_MILLIS_MAX,
                        "timeout",
                        ANSWER_MILLIS_MAX,
                        // a missing farewell must not make a delivered message look failed
                        "quitwait",
                        false)
                .forEach((name, value) -> all.setProperty("mail.smtp." + name, value.toString()));
        return all;
    }

    @Override
    public void send(MimeMessage message) throws MessagingException {
        try (Transport transport = Session.getInstance(properties).getTransport("smtp")) {
            if (user.isEmpty()) {
                transport.connect();
            } else {
                transport.connect(user, tokens.isPresent() ? tokens.get().current() : password);
            }
            transport.sendMessage(message, message.getAllRecipients());
        } catch (AuthenticationFailedException e) {
            tokens.ifPresent(MailOAuthTokens::forget);
            throw e;
        }
    }
}
