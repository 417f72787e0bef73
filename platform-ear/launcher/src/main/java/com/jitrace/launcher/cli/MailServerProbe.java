package com.jitrace.launcher.cli;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLSocketFactory;

/** Asks the mail server for its greeting. It tries no login, because failed ones may lock the account. */
final class MailServerProbe {
    private static final int ANSWER_MILLIS_MAX = 10_000;
    private static final int STARTTLS_PORT = 587;
    private static final int TLS_PORT = 465;
    private static final String READY = "220";

    private MailServerProbe() {}

    /** Returns what is well, or throws with what to do. */
    static String check(String url) {
        if (url.isEmpty()) {
            return "no server: links are passed on by hand";
        }
        URI server = URI.create(url);
        boolean tls = url.startsWith("smtps:");
        int usualPort = tls ? TLS_PORT : STARTTLS_PORT;
        try (Socket socket = tls ? SSLSocketFactory.getDefault().createSocket() : new Socket()) {
            socket.connect(
                    new InetSocketAddress(server.getHost(), server.getPort() < 0 ? usualPort : server.getPort()),
                    ANSWER_MILLIS_MAX);
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            if (!new String(socket.getInputStream().readNBytes(READY.length()), StandardCharsets.US_ASCII)
                    .equals(READY)) {
                throw new IOException("its greeting is not " + READY);
            }
            return url + " answers; the login was not tried";
        } catch (IOException | IllegalArgumentException e) {
            throw new StartFailedException(
                    url + " takes no mail (" + e.getMessage() + "), so letters will wait: check JITRACE_MAIL_SERVER",
                    e);
        }
    }
}
