package com.jitrace.chain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How {@code chain.jar verify <url>} reads from servers that are slow, busy or elsewhere. */
class UrlChainSourceTest {
    private static final byte[] NOTE = "a checkpoint\n".getBytes(StandardCharsets.US_ASCII);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 8);
        server.setExecutor(threads);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private UrlChainSource source(String path) {
        return new UrlChainSource(url(path));
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, NOTE.length);
            exchange.getResponseBody().write(NOTE);
        }
    }

    @Test
    void anAnswerThatStallsInItsBodyIsGivenUp() {
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 1_000);
            exchange.getResponseBody().write(NOTE);
            exchange.getResponseBody().flush();
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        // the same limit holds for the head of the answer, which takes long on a busy machine
        UrlChainSource impatient = new UrlChainSource(url(""), Duration.ofSeconds(5), "");
        assertThatIOException().isThrownBy(impatient::checkpoint).withMessageContaining("stalls");
    }

    @Test
    void aRedirectIsFollowed() throws IOException {
        server.createContext("/old", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Location", "/new/chain/checkpoint");
                exchange.sendResponseHeaders(301, -1);
            }
        });
        server.createContext("/new", UrlChainSourceTest::answer);
        assertThat(source("/old").checkpoint()).contains("a checkpoint\n");
    }

    @Test
    void aBusyNodeIsAskedAgain() throws IOException {
        AtomicInteger asked = new AtomicInteger();
        server.createContext("/", exchange -> {
            if (asked.incrementAndGet() == 1) {
                try (exchange) {
                    exchange.getResponseHeaders().set("Retry-After", "1");
                    exchange.sendResponseHeaders(503, -1);
                }
            } else {
                answer(exchange);
            }
        });
        assertThat(source("").checkpoint()).contains("a checkpoint\n");
        assertThat(asked).hasValue(2);
    }

    /** 256 entries may come from several blocks, and together be more than a block may hold. */
    @Test
    void aBundleOfTheLargestEntriesIsRead() {
        byte[] bundle = BlockBody.encode(Collections.nCopies(MerkleTiles.WIDTH, new byte[ChainLimits.LEAF_BYTES_MAX]));
        assertThat(bundle.length).isGreaterThan(ChainLimits.BLOCK_BYTES_MAX);
        assertThat(UrlChainSource.hashes(bundle)).hasSize(MerkleTiles.WIDTH * Hash.BYTES);
    }
}
