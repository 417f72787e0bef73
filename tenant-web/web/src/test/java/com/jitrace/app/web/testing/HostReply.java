package com.jitrace.app.web.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An answer of the test site to a request with another Host header, which the JDK's client does not send. */
public record HostReply(int status, String text) {
    private static final int TIMEOUT_MILLIS = 60_000;

    public static HostReply get(String host, String path) {
        return send("GET", host, path);
    }

    public static HostReply get(String path) {
        return get(URI.create(TestSite.url()).getAuthority(), path);
    }

    /** The text has the headers too. */
    public static HostReply send(String method, String host, String path, String... headers) {
        URI site = URI.create(TestSite.url());
        try (Socket socket = new Socket(site.getHost(), site.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream()
                    .write((method + " " + path + " HTTP/1.0\r\nHost: " + host + "\r\nAccept: text/html,*/*\r\n"
                                    + Stream.of(headers)
                                            .map(header -> header + "\r\n")
                                            .collect(Collectors.joining()) + "\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new HostReply(Integer.parseInt(text.split(" ", 3)[1]), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
