package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An administrator connects a shop, a packer scans its order, and the shop gets the buyer's link. */
record ShopRouteWalk(FreshBrand site, Desk desk) {
    private static final String SECRET = "the-shop-signs-with-this";
    private static final LocatorAssertions.ContainsTextOptions PATIENTLY =
            new LocatorAssertions.ContainsTextOptions().setTimeout(90_000);

    /** @param item the link of an item of the first product that the distributor holds */
    void anOrderIsPackedInTheConsole(String item) throws IOException, GeneralSecurityException {
        HttpServer shop = shopThatWants(URI.create(item).getPath());
        try {
            go(desk, "routes")
                    .click("add")
                    .click("kind-shopify-HOOK")
                    .fill("route-name", "Web shop")
                    .fill(
                            "setting-address",
                            "http://127.0.0.1:" + shop.getAddress().getPort())
                    .fill("setting-signing-secret", SECRET)
                    .click("save-route")
                    .isRefused("client ID")
                    .fill("setting-access-token", "token")
                    .click("save-route")
                    .isTold("The route is saved");
            String route = URI.create(desk.page().url()).getQuery().replace("id=", "");
            placeOrder(URI.create(desk.page().getByTestId("route-address").innerText())
                    .getPath());
            assertThat(desk.page().getByTestId("receipt-state")).containsText("Order accepted", PATIENTLY);
            desk.shown("console-routes")
                    .click("change-route")
                    .click("save-route")
                    .isTold("The route is saved");

            go(desk, "orders")
                    .click("scan-order")
                    .click("pack")
                    .isRefused("1 ordered, 0 scanned")
                    .shown("console-orders")
                    .fill("codes", item)
                    .click("pack")
                    .isTold("The order is packed");
            site.awaitProjected();
            for (String path : List.of("routes", "routes/kinds", "routes/" + route + "/receipts", "shop-orders")) {
                assertThat(desk.page().request().get(site.url() + "/api/v1/" + path))
                        .isOK();
            }
            go(desk, "routes")
                    .click("to-route")
                    .click("pause")
                    .isTold("paused")
                    .click("run")
                    .isTold("in a moment");
            go(desk, "orders").click("other-orders");
            assertThat(desk.page().getByTestId("order-state")).containsText("Sold, links sent", PATIENTLY);
            go(desk, "routes").click("to-route").click("delete-route").isTold("The route is deleted");
        } finally {
            shop.stop(0);
        }
    }

    private static HttpServer shopThatWants(String link) throws IOException {
        HttpServer shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext("/", exchange -> {
            try (exchange) {
                boolean linked =
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).contains(link);
                exchange.sendResponseHeaders(linked ? 200 : 400, 0);
                exchange.getResponseBody().write("{\"data\":{\"metafieldsSet\":{}}}".getBytes(StandardCharsets.UTF_8));
            }
        });
        shop.start();
        return shop;
    }

    private void placeOrder(String hook) throws IOException, GeneralSecurityException {
        byte[] order = """
                {"id":1,"name":"#1001","shipping_address":{"country_code":"DE","province":"Hamburg"},
                 "line_items":[{"sku":"%s","quantity":1}]}""".formatted(site.gtin(1)).getBytes(StandardCharsets.UTF_8);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        HttpRequest.Builder signed = HttpRequest.newBuilder(URI.create(site.url() + hook))
                .POST(HttpRequest.BodyPublishers.ofByteArray(order))
                .header("Content-Type", "application/json")
                .header("X-Shopify-Topic", "orders/paid")
                .header("X-Shopify-Hmac-Sha256", Base64.getEncoder().encodeToString(mac.doFinal(order)));
        assertThat(site.send(signed).statusCode()).isBetween(200, 204);
    }
}
