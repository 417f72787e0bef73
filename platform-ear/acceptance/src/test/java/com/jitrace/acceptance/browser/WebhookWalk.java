package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A brand adds a webhook and ships under a number; the difference reaches its receiver, and is mended in the console. */
record WebhookWalk(FreshBrand site, OrganisationClient rest, Desk brand, Desk partner) {
    private static final Duration WAIT = Duration.ofSeconds(60);

    /** @param batch its first three items are in the brand's stock, and of its first product */
    void aDifferenceReachesTheWebhookAndIsMended(String batch) throws IOException {
        List<String> bodies = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            go(brand, "connections")
                    .fill("url", "erp")
                    .click("save-webhook")
                    .isRefused("Write a whole address")
                    .fill("url", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/")
                    .fill("types", "despatch.*")
                    .click("save-webhook");
            assertThat(brand.page().getByTestId("secret")).containsText("whsec_");
            brand.click("to-webhook").click("send-test").isTold("accepted the test");

            shipsAndMends(batch);

            assertThat(DeadlinePoller.await(WAIT, () -> bodies.toString().contains("despatch.mended")))
                    .isTrue();
            String id = rest.get("/api/v1/webhooks")
                    .getAsJsonArray()
                    .get(0)
                    .getAsJsonObject()
                    .get("id")
                    .getAsString();
            assertThat(rest.get("/api/v1/webhooks/" + id + "/deliveries").toString())
                    .contains("despatch.differs");
            go(brand, "connections")
                    .click("to-webhook")
                    .click("replay")
                    .isTold("queued again: 1")
                    .click("delete-webhook")
                    .isTold("deleted");
        } finally {
            receiver.stop(0);
        }
    }

    private void shipsAndMends(String batch) {
        go(brand, "goods")
                .fillGoods(batch, 1, 3, "DE-HH")
                .chooseLabel("to", site.partnerName())
                .fill("ship-despatch", "DN-1")
                .click("ship")
                .isTold("3 items are recorded as shipped");
        go(brand, "despatches")
                .click("to-despatch")
                .fill("lines", site.gtin(1) + " 4")
                .click("save-lines");
        awaitState(brand, "Differs");
        brand.fill("lines", site.gtin(1) + " 3").click("save-lines");
        awaitState(brand, "Mended");
        site.awaitProjected();
        go(partner, "despatches")
                .click("to-despatch")
                .click("to-count")
                .fill("codes", batch + " 1-2")
                .click("receive")
                .isTold("received: 2");
        awaitState(partner, "Differs");
        assertThat(rest.get("/api/v1/despatches?number=DN-1").toString()).contains("DATA_WITHOUT_GOODS");
    }

    private static void awaitState(Desk desk, String state) {
        desk.page().mouse().move(0, 0); // nothing is renewed below the pointer
        assertThat(desk.page().getByTestId("despatch-state"))
                .hasText(state, new LocatorAssertions.HasTextOptions().setTimeout((double) WAIT.toMillis()));
    }
}
