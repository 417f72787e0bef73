package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;

/** Visitors of a public installation with addresses of their own. Each check uses another part of the net, because the limits are for such parts. */
final class ProxyWalk {
    /** More than the links that one part of the net may try. */
    private static final int TRIES_MAX = 60;

    private static final int TOO_MANY = 429;
    private static final int NO_SUCH_INVITATION = 422;
    private static final int ANSWERS_WITHIN_MILLIS = 60_000;
    private static final String BODY = "{\"token\":\"invented\",\"password\":\"" + FirstDayWalk.PASSWORD + "\"}";

    private final PublicSite site;

    ProxyWalk(PublicSite site) {
        this.site = site;
    }

    /** Opens a connection for one request. */
    private interface Line {
        Socket open() throws IOException;
    }

    void aVisitorReadsNoEntryOfTheChain() throws IOException {
        Line visitor = () -> site.visit("127.0.5.5");
        assertThat(status(visitor, "GET /chain/genesis", "", "")).isEqualTo(200);
        assertThat(status(visitor, "GET /chain/entries/0", "", "")).isEqualTo(403);
    }

    void twoVisitorsHaveSeparateLimits() throws IOException {
        assertThat(isLimited(() -> site.visit("127.0.1.5"), attempt -> "")).isTrue();
        assertThat(status(() -> site.visit("127.0.2.5"), "")).isEqualTo(NO_SUCH_INVITATION);
    }

    void aVisitorCannotInventAnAddress() throws IOException {
        assertThat(isLimited(() -> site.visit("127.0.3.5"), ProxyWalk::forged)).isTrue();
    }

    void aForgedHeaderFromAnUntrustedPeerChangesNothing() throws IOException {
        int port = URI.create(site.behindTheProxy()).getPort();
        Line past = () -> new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName("127.0.4.5"), 0);
        assertThat(isLimited(past, ProxyWalk::forged)).isTrue();
    }

    /** The manual's sample for nginx on another port than 443: without the port in Host, the product answers 421. */
    static void theHostArrivesWithItsPort(Path folder) throws IOException {
        HttpServer behind = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        behind.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders()
                        .set("Seen", exchange.getRequestHeaders().getFirst("Host"));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        behind.start();
        try (TlsProxy proxy = TlsProxy.start(
                        folder,
                        "localhost",
                        "http://127.0.0.1:" + behind.getAddress().getPort());
                Socket visitor = proxy.visit("127.0.0.1")) {
            String host = "localhost:" + proxy.port();
            visitor.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(visitor.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .contains("Seen: " + host);
        } finally {
            behind.stop(0);
        }
    }

    /** Another part of the net in each attempt. */
    /** With the server down, nginx writes both of its logs. */
    static void noSecretReachesTheLogs(Path folder) throws IOException {
        List<String> addresses = List.of(
                "/console/join.xhtml?token=planted",
                "/h/planted",
                "/H/planted",
                "/supplier-sheet/planted",
                "/api/v1/exports/links/planted",
                "/verify?code=planted");
        try (TlsProxy proxy = TlsProxy.start(folder, "localhost", "http://127.0.0.1:" + Nginx.freePort())) {
            for (String address : addresses) {
                try (Socket visitor = proxy.visit("127.0.0.1")) {
                    visitor.getOutputStream()
                            .write(("GET " + address + " HTTP/1.0\r\nReferer: https://localhost" + address + "\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
                    assertThat(new String(visitor.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                            .startsWith("HTTP/1.1 502");
                }
            }
        }
        assertThat(Files.readAllLines(folder.resolve("access.log")))
                .hasSameSizeAs(addresses)
                .noneMatch(line -> line.contains("planted"));
        assertThat(Files.readString(folder.resolve("error.log"))).doesNotContain("planted");
    }

    private static String forged(int attempt) {
        String address = "198.51." + attempt + ".7";
        return "X-Forwarded-For: " + address + "\r\nForwarded: for=" + address + "\r\n";
    }

    private boolean isLimited(Line line, IntFunction<String> headers) throws IOException {
        for (int attempt = 1; attempt <= TRIES_MAX; attempt++) {
            if (status(line, headers.apply(attempt)) == TOO_MANY) {
                return true;
            }
        }
        return false;
    }

    /** Tries an invented invitation and returns the status of the answer. */
    private int status(Line line, String headers) throws IOException {
        return status(line, "POST /api/v1/invitations/acceptances", headers, BODY);
    }

    private int status(Line line, String methodAndPath, String headers, String body) throws IOException {
        try (Socket socket = line.open()) {
            socket.setSoTimeout(ANSWERS_WITHIN_MILLIS);
            String request = methodAndPath + " HTTP/1.1\r\nHost: "
                    + URI.create(site.url()).getHost() + "\r\nContent-Type: application/json\r\nContent-Length: "
                    + body.length() + "\r\nConnection: close\r\n" + headers + "\r\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String first = String.valueOf(
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                            .readLine());
            assertThat(first).as("an answer").startsWith("HTTP/1.1 ");
            return Integer.parseInt(first.split(" ")[1]);
        }
    }
}
