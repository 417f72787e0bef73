package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.Nginx;
import com.jitrace.app.testing.SimulatedTag;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's nginx block for two web nodes. Both lead to one product, as two nodes share one database. */
@Tag("deep-app")
class ProxyRecipeIT {
    private static final String HOST = "127.0.0.1";
    private static final String PHONE = "Mozilla/5.0 (Linux; Android 14) Mobile";
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(2);

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private final URI product = URI.create(site.url());
    private final Set<String> answeredOnce = ConcurrentHashMap.newKeySet();
    private final List<String> repeated = new CopyOnWriteArrayList<>();

    @Test
    void aTapThatNginxRepeatsOnTheOtherNodeIsFreshForItsBrowserAlone() throws IOException {
        SimulatedTag tag = tag();
        int port = PortOwnerFinder.choose(HOST, 0);
        try (ServerSocket first = node();
                ServerSocket second = node();
                Nginx nginx = Nginx.start(
                        Running.newHome("proxy"),
                        port,
                        OperatorManual.AVAILABILITY
                                .blockWith("upstream")
                                .replace("443 ssl", HOST + ":" + port)
                                .replace("web1.internal:8080", HOST + ":" + first.getLocalPort())
                                .replace("web2.internal:8080", HOST + ":" + second.getLocalPort()))) {
            String[] link = {""};
            String[] answer = {""};
            // on a busy machine the second node is late too
            DeadlinePoller.await(ANSWERS_WITHIN, () -> {
                link[0] = tag.tap();
                answer[0] = ask(nginx.port(), request(link[0], PHONE));
                return !answer[0].startsWith("HTTP/1.1 504");
            });

            assertThat(repeated).contains("GET " + link[0] + " HTTP/1.0");
            assertThat(pageAfter(answer[0], PHONE)).contains("signed this tap").doesNotContain("Tap used before");
            String other = "Mozilla/5.0 (iPhone)";
            assertThat(pageAfter(ask(product.getPort(), request(link[0], other)), other))
                    .contains("Tap used before");
        }
    }

    private static SimulatedTag tag() throws IOException {
        Client brand = Client.of(site, "brand-admin");
        String batch = BackupIT.released(brand, 1).getFirst()[2].substring(0, 5);
        String job = brand.approve(brand.post("/api/v1/tags", "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":0}")
                .getString("approval"));
        assertThat(brand.job(job).getString("state")).isEqualTo("DONE");
        Path file = brand.fetch(brand.link(job));
        String row = Files.readAllLines(file).getLast();
        Files.delete(file);
        return new SimulatedTag(row, 1);
    }

    private String request(String link, String userAgent) {
        return "GET %s HTTP/1.0\r\nHost: %s\r\nUser-Agent: %s\r\n\r\n"
                .formatted(link, product.getAuthority(), userAgent);
    }

    private String pageAfter(String redirect, String userAgent) {
        Matcher location =
                Pattern.compile("(?m)^Location: (?:http://[^/]+)?(\\S+)").matcher(redirect);
        assertThat(location.find()).as(redirect).isTrue();
        return ask(product.getPort(), request(location.group(1), userAgent));
    }

    private static String ask(int port, String request) {
        try (Socket socket = new Socket(HOST, port)) {
            socket.setSoTimeout((int) ANSWERS_WITHIN.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ServerSocket node() throws IOException {
        ServerSocket node = new ServerSocket(0, 10, InetAddress.getByName(HOST));
        Thread.ofVirtual().start(() -> {
            while (!node.isClosed()) {
                try (Socket nginx = node.accept()) {
                    relay(nginx);
                } catch (IOException closed) {
                    System.out.println("node: " + closed.getMessage());
                }
            }
        });
        return node;
    }

    /** The node that gets a request first lets the product work on it, and holds the answer back until nginx gives up. */
    private void relay(Socket nginx) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(nginx.getInputStream(), StandardCharsets.UTF_8));
        List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        boolean late = answeredOnce.add(head.getFirst());
        String answer = ask(product.getPort(), String.join("\r\n", head) + "\r\n\r\n");
        if (late) {
            in.transferTo(Writer.nullWriter());
        } else {
            repeated.add(head.getFirst());
            nginx.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
        }
    }
}
