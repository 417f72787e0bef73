package com.jitrace.app.testing;

import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundPolicy;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.hc.core5.ssl.SSLContexts;

/** A web server on the loopback address that keeps the requests it gets. */
public final class TestReceiver implements AutoCloseable {
    /** @param headers by their names in lower case */
    public record Call(Map<String, List<String>> headers, String body) {
        public String header(String name) {
            return String.join(", ", headers.getOrDefault(name, List.of()));
        }
    }

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private volatile HttpHandler handler = exchange -> exchange.sendResponseHeaders(204, -1);

    public TestReceiver() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                Map<String, List<String>> headers = new HashMap<>();
                exchange.getRequestHeaders()
                        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
                calls.add(new Call(
                        headers, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
                handler.handle(exchange);
            }
        });
        server.start();
    }

    /** A guard that knows no host but this machine, so that no test can call another. */
    public static OutboundGuard guard() {
        return new OutboundGuard(
                new OutboundPolicy(Set.of(), true),
                host -> Set.of("127.0.0.1", "localhost").contains(host)
                        ? List.of(InetAddress.getLoopbackAddress())
                        : List.of(),
                SSLContexts::createSystemDefault);
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/hook";
    }

    public void answer(int status) {
        answer(status, Map.of());
    }

    public void answer(int status, Map<String, String> headers) {
        answerBy(exchange -> {
            headers.forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(status, -1);
        });
    }

    public void answerBy(HttpHandler next) {
        handler = next;
    }

    /** The requests since the last call of this method. */
    public List<Call> take() {
        List<Call> taken = List.copyOf(calls);
        taken.forEach(calls::remove);
        return taken;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
