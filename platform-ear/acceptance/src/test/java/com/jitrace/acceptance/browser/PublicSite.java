package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.Site;
import com.jitrace.app.organisation.domainvalidation.NameServer;
import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A public installation: empty, under a public name, behind a proxy that ends TLS, with a name server of its own. */
final class PublicSite implements Site, AutoCloseable {
    private static final String NAME = "trace.valley.example";
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(60);

    private final NameServer names = new NameServer();
    private final Path proxyLogs = Running.newHome("proxy");
    private final Path home;
    private final TlsProxy proxy;
    private final int port;
    private RunningPlatform platform;

    private PublicSite(String folder) throws IOException {
        home = Running.newHome(folder);
        platform = start(0);
        port = URI.create(platform.url()).getPort();
        proxy = TlsProxy.start(proxyLogs, NAME, platform.url());
    }

    static PublicSite open(String folder) throws IOException {
        return new PublicSite(folder);
    }

    private RunningPlatform start(int on) {
        return Running.start(
                home,
                Map.of(
                        "JITRACE_DEMO",
                        "false",
                        "JITRACE_PORT",
                        String.valueOf(on),
                        "JITRACE_BASE_URL",
                        "https://" + NAME,
                        "JITRACE_NAME_SERVER",
                        names.address()));
    }

    /** The proxy keeps running. */
    void stopServer() {
        platform.close();
    }

    void startServer() {
        platform = start(port);
    }

    Path proxyLogs() {
        return proxyLogs;
    }

    @Override
    public String url() {
        return "https://" + NAME;
    }

    /** The URL at which the server listens on this machine, without the proxy. */
    String behindTheProxy() {
        return platform.url();
    }

    Path home() {
        return home;
    }

    /** A browser that resolves the public name to this machine, and takes the test's certificate for service workers too. */
    Browser browser(Playwright playwright) {
        return ChromiumFinder.launch(
                playwright,
                "--host-resolver-rules=MAP " + NAME + " 127.0.0.1:" + proxy.port(),
                "--ignore-certificate-errors");
    }

    /** A connection through the proxy from this address of the machine. */
    Socket visit(String from) throws IOException {
        return proxy.visit(from);
    }

    /** Publishes a DNS record, as the owner of the domain would. */
    void publish(String name, String text) {
        names.publish(name, text);
    }

    /** The link of one of the first operators, from the file that the server names when it starts. */
    String operatorLink(String signInName) throws IOException {
        assertThat(DeadlinePoller.await(WRITTEN_WITHIN, () -> platform.links().isPresent()))
                .isTrue();
        return Files.readAllLines(platform.links().orElseThrow()).stream()
                .map(line -> line.split(" "))
                .filter(words -> words[0].equals(signInName))
                .map(words -> words[1])
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        proxy.close();
        platform.close();
        names.close();
    }
}
