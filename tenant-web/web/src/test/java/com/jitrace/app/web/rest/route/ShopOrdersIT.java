package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An order waits for its scan, becomes a sale, and the shop gets the links. Shopify is a mock, written from its published formats. */
class ShopOrdersIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final String PRODUCT = BRAND.product("From the shop");
    private static final Body MUNICH =
            Body.of("country_code", "DE").and("city", "München").and("address1", "Hauptstraße 1");

    private final TestReceiver shopify = new TestReceiver();
    private final Batch wine = BRAND.released(PRODUCT, 3);

    @AfterEach
    void stop() {
        shopify.close();
    }

    @Test
    void theScanMustMatchTheOrderAndTheLinksGoOutWhenTheSaleIsFinal() throws GeneralSecurityException {
        try (TestRoute route = route(BRAND.admin)) {
            assertThat(send(route, "wrong", order(MUNICH)).problem(404)).isEqualTo("NO_HOOK");
            String order = placed(route, order(MUNICH));
            assertThat(placed(route, order(MUNICH))).isEqualTo(order);
            assertThat(route.summary()).containsExactly("#1001 ACCEPTED 2 [routes.no-product]");
            assertThat(BRAND.user.list("shop-orders?number=1001"))
                    .singleElement()
                    .satisfies(one -> assertThat(one.getString("region")).isEqualTo("DE-BY"));
            assertThat(TestSessions.inTransaction(
                                    BRAND.organisation.id(), Sql.of("SELECT content FROM route_receipt")::texts)
                            .toString())
                    .contains("DE-BY")
                    .doesNotContain("München", "Haupt");

            String other = BRAND.released(BRAND.product("Not ordered"), 1).code(0);
            assertThat(BRAND.user
                            .post(order + "/scans", Body.codes(wine.code(0), wine.code(0), other))
                            .faults())
                    .containsExactly("orders.not-ordered", "orders.count");
            BRAND.partner().distributor.get(order).expect(404);
            BRAND.partner().distributor.post(order + "/scans", two()).expect(404);
            BRAND.partner().distributor.send("DELETE", order).expect(404);
            BRAND.user.post(order + "/scans", two()).expect(202);
            assertThat(BRAND.user.post(order + "/scans", two()).faults()).containsExactly("orders.not-open");
            route.run();
            assertThat(shopify.take()).isEmpty();

            answerWith("[{\"message\":\"Access denied\"}]");
            route.runToEnd();
            assertThat(BRAND.user.read(order).toString()).contains("SOLD", "Access denied");
            answerWith("[]");
            TestRoute.after(Duration.ofMinutes(1));
            assertThat(BRAND.user.read(order).getString("state")).isEqualTo("LINKED");
            route.run();
            assertThat(shopify.take()).hasSize(2).allSatisfy(call -> {
                assertThat(call.header("x-shopify-access-token")).isEqualTo("token");
                assertThat(call.body())
                        .contains(
                                "gid://shopify/Order/820982911946154508", "/21/" + wine.code(0), "/21/" + wine.code(1));
            });
            assertThat(wine.state(1)).isEqualTo("SOLD");

            placed(route, order(MUNICH).and("cancelled_at", "2027-01-16T10:00:00Z"));
            assertThat(route.summary()).containsExactly("#1001 FAILED 0 [routes.order-changed]");
        }
    }

    @Test
    void aCancellationHoldsAlsoWhenItOvertakesItsOrder() throws GeneralSecurityException {
        try (TestRoute route = route(BRAND.admin)) {
            placed(route, order(MUNICH).and("cancelled_at", "2027-01-16T10:00:00Z"));
            assertThat(BRAND.user.read(placed(route, order(MUNICH))).getString("state"))
                    .isEqualTo("CANCELLED");
        }
    }

    @Test
    void aSaleThatTheChainRefusesOpensTheOrderAgainAndSendsNoLink() throws GeneralSecurityException {
        TestPartner shop = BRAND.newPartner("Web shop");
        shop.authorise(TestPartner.scope("receive", "sell"));
        shop.holds(wine.all());
        try (TestRoute route = route(shop.distributor)) {
            String order = placed(route, order(Body.EMPTY));
            assertThat(shop.distributor.post(order + "/scans", two()).faults()).containsExactly("routes.form.region");
            shop.distributor.post(order + "/scans", two().in("DE-HH")).expect(202);
            BRAND.admin.list("partners/authorisations").stream()
                    .filter(one -> one.getString("to").equals(shop.party))
                    .forEach(one -> BRAND.admin
                            .send("DELETE", "partners/authorisations/" + one.getString("id"))
                            .expect(202));
            TestRoute.APPLICATION.the(OutboxSender.class).round(BRAND.organisation.id());
            TestRoute.APPLICATION.certify();

            route.runToEnd();
            assertThat(route.summary()).contains("#1001 FAILED 2 [routes.refused]");
            assertThat(shop.distributor.read(order).getString("state")).isEqualTo("OPEN");
            assertThat(shopify.take()).isEmpty();
            shop.distributor.send("DELETE", order).expect(204);
            assertThat(shop.distributor.list("shop-orders")).isEmpty();
        }
    }

    @Test
    void oldOrdersAndLateMessagesLeaveThePackingListAlone() throws GeneralSecurityException {
        try (TestRoute route = route(BRAND.admin)) {
            placed(route, order(MUNICH).and("id", 1).and("fulfillment_status", "fulfilled"));
            placed(route, order(MUNICH).and("id", 2).and("closed_at", "2025-03-02T10:00:00Z"));
            placed(route, order(MUNICH).and("id", 3).and("test", true));
            assertThat(route.summary()).hasSize(3).containsOnly("#1001 SKIPPED 0 [routes.order-closed]");
            placed(route, order(MUNICH).and("id", 4).and("financial_status", "voided"));
            assertThat(toPack(route)).isEmpty();

            placed(route, version("10:05:00-05:00", "RIES-6", 2));
            placed(route, version("10:00:00-05:00", "RIES-6", 1));
            assertThat(toPack(route)).containsExactly(12);
            placed(route, version("10:09:00-05:00", "GIFT", 1).and("fulfillment_status", "fulfilled"));
            assertThat(toPack(route)).containsExactly(3);
        }
    }

    @Test
    void ordersWaitWhileTheRouteIsPausedOrItsKeyHasEnded() throws GeneralSecurityException {
        BRAND.admin
                .post("products", Body.of("gtin", wine.gtin()).and("sku", "OF-CATALOGUE"))
                .expect(200);
        try (TestRoute route = route(BRAND.admin)) {
            BRAND.admin.send("POST", "routes/" + route.id() + "/pauses").expect(204);
            placed(route, version("10:05:00Z", "OF-CATALOGUE", 2));
            placed(route, version("10:00:00Z", "OF-CATALOGUE", 1));
            assertThat(toPack(route)).isEmpty();
            route.run();
            assertThat(toPack(route)).containsExactly(2);

            BRAND.admin.send("DELETE", "people/keys/" + route.read().getString("key"));
            placed(route, version("10:06:00Z", "OF-CATALOGUE", 3));
            assertThat(route.run()).containsExactly("routes.key-ended");
            assertThat(route.summary()).containsExactly("#1001 QUEUED 0 []");
            assertThat(toPack(route)).containsExactly(2);
        }
    }

    @Test
    void anAppFetchesItsTokensAndTheOrdersThatTheHookMissed() {
        MockShopify store = new MockShopify(wine.gtin());
        shopify.answerBy(exchange -> store.answer(exchange, shopify.take().getLast()));
        Body app = Body.of("address", shopify.url()).and("client-id", "app").and("since", "2026-01-01");
        assertThat(BRAND.admin
                        .post("routes", TestRoute.form("shopify", "HOOK", app))
                        .faults())
                .containsExactly("fault.shopify-access");
        try (TestRoute route =
                TestRoute.of(BRAND.admin, "shopify", "HOOK", app.and("client-secret", TestRoute.SECRET))) {
            route.runToEnd();
            assertThat(route.summary())
                    .containsExactlyInAnyOrder("#2001 SKIPPED 0 [routes.order-closed]", "#2002 ACCEPTED 2 []");

            store.expireToken();
            String order = "shop-orders/"
                    + BRAND.user.list("shop-orders?number=2002").getFirst().getString("id");
            BRAND.user.post(order + "/scans", two()).expect(202);
            route.runToEnd();
            assertThat(BRAND.user.read(order).getString("state")).isEqualTo("LINKED");
        }
    }

    @Test
    void anAppWithoutProtectedCustomerDataIsToldWhichLevelItLacks() {
        MockShopify store = new MockShopify(wine.gtin());
        shopify.answerBy(exchange -> store.answer(exchange, shopify.take().getLast()));
        Body app = Body.of("address", shopify.url())
                .and("client-id", "app")
                .and("client-secret", TestRoute.SECRET)
                .and("since", "2026-01-01");
        try (TestRoute route = TestRoute.of(BRAND.admin, "shopify", "HOOK", app)) {
            store.approvedLevel = 0;
            assertThat(route.run()).containsExactly("fault.shopify-customer-data");

            store.approvedLevel = 1;
            route.runToEnd();
            assertThat(route.summary()).contains("#2002 ACCEPTED 2 [routes.order-no-region]");
        }
    }

    private Body version(String time, String sku, int quantity) {
        return order(MUNICH)
                .and("updated_at", "2027-01-15T" + time)
                .and("line_items", List.of(Body.of("sku", sku).and("quantity", quantity)));
    }

    private static List<Integer> toPack(TestRoute route) {
        return BRAND.user.list("shop-orders").stream()
                .filter(order -> order.getString("route").equals(route.id()))
                .flatMap(order -> Reply.rows(order, "products").stream())
                .map(product -> product.getInt("quantity"))
                .toList();
    }

    private Body two() {
        return Body.codes(wine.code(0), wine.code(1));
    }

    private void answerWith(String errors) {
        shopify.answerBy(exchange ->
                JsonPeer.answer(exchange, "{\"data\":{\"metafieldsSet\":{\"userErrors\":" + errors + "}}}"));
    }

    private TestRoute route(ApiClient owner) {
        return TestRoute.of(
                owner,
                "shopify",
                "HOOK",
                Body.of("address", shopify.url())
                        .and("signing-secret", TestRoute.SECRET)
                        .and("access-token", "token")
                        .and(
                                "products",
                                "RIES-75 = %1$s\nRIES-6 = 6 x %1$s\nGIFT = 2× %1$s + %1$s".formatted(wine.gtin())));
    }

    private Body order(Body address) {
        return Body.of("id", 820982911946154508L)
                .and("name", "#1001")
                .and("shipping_address", address)
                .and(
                        "line_items",
                        Stream.of("RIES-75", wine.gtin(), "GIFT-WRAP")
                                .map(sku -> Body.of("sku", sku).and("quantity", 1))
                                .toList());
    }

    /** Returns the order's path. */
    private static String placed(TestRoute route, Body order) throws GeneralSecurityException {
        return "shop-orders/"
                + send(route, TestRoute.SECRET, order)
                        .expect(200)
                        .rows()
                        .getFirst()
                        .getString("id");
    }

    private static Reply send(TestRoute route, String secret, Body order) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        String signature = Base64.getEncoder()
                .encodeToString(mac.doFinal(order.json().toString().getBytes(StandardCharsets.UTF_8)));
        return ApiClient.VISITOR
                .with("X-Shopify-Topic", "orders/updated")
                .with("X-Shopify-Hmac-Sha256", signature)
                .post(route.read().getString("address"), order);
    }
}
