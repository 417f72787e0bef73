package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What the resolver needs the server for: pages, static files, and the reading of addresses. Its answers to programs are tested in tenant-web.
 *
 * @param item the path of a sold item's link
 */
public record ResolverWalk(FreshBrand site, String item) {
    private static final String SOLD = "data-state=\"SOLD\"";

    private String product() {
        return item.substring(0, item.indexOf("/21/"));
    }

    public void anItemsPageNamesItsLinksetAndIsOpenToOtherSites() throws IOException {
        for (String method : List.of("GET", "HEAD")) {
            HttpResponse<String> page = send(method, item, "text/html");
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.headers().allValues("Link"))
                    .anyMatch(link -> link.contains("<" + site.url() + item + "?linkType=linkset>; rel=\"linkset\""));
            assertThat(page.headers().firstValue("Access-Control-Allow-Origin")).contains("*");
        }
        assertThat(send("OPTIONS", item, "*/*").statusCode()).isEqualTo(204);
    }

    public void aLotMayHoldASlash() throws IOException {
        assertThat(page(item.replace("/21/", "/10/24%2F7/21/")).body()).contains(SOLD);
        assertThat(page(product() + "/10/24%2F7").statusCode()).isEqualTo(307);
        assertThat(send("GET", "/c/..%2Fchain%2Fgenesis", "*/*").statusCode()).isEqualTo(400);
    }

    public void aPersonGetsAPageForBadSyntax() throws IOException {
        HttpResponse<String> page = page(product() + "/21/" + "A".repeat(21));
        assertThat(page.statusCode()).isEqualTo(400);
        assertThat(page.body()).contains("data-state=\"MISTYPED\"");
    }

    public void theHostMayBeWrittenInCapitals() throws IOException {
        int port = URI.create(site.url()).getPort();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET " + item + " HTTP/1.1\r\nHost: LOCALHOST:" + port
                    + "\r\nAccept: text/html\r\nConnection: close\r\n\r\n";
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains(SOLD);
        }
    }

    public void theContextThatTheResolverNamesIsServed() throws IOException {
        String context = Client.read(send("GET", "/.well-known/gs1resolver", "application/json")
                        .body())
                .asJsonObject()
                .getString("jsonLdContextLocation");
        assertThat(context).startsWith(site.url());
        HttpResponse<String> file = send("GET", context.substring(site.url().length()), "*/*");
        assertThat(file.headers().firstValue("Content-Type").orElseThrow()).startsWith("application/ld+json");
        assertThat(Client.read(file.body()).asJsonObject()).containsKey("@context");
    }

    private HttpResponse<String> page(String path) throws IOException {
        return send("GET", path, "text/html");
    }

    private HttpResponse<String> send(String method, String path, String accept) throws IOException {
        return site.send(HttpRequest.newBuilder(URI.create(site.url() + path))
                .header("Accept", accept)
                .method(method, BodyPublishers.noBody()));
    }
}
