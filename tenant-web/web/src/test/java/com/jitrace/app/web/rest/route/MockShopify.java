package com.jitrace.app.web.rest.route;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.Body;
import com.sun.net.httpserver.HttpExchange;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The Admin API of a store with a fulfilled order on its first page, and one whose lines take two pages on its second. */
final class MockShopify {
    private static final Body HIDDEN = Body.of("message", "This app is not approved to use the province field.")
            .and("path", List.of("orders", "nodes", "shippingAddress", "province"));

    private static final Body NOT_APPROVED = Body.of("message", "This app is not approved to access the Order object.")
            .and("path", List.of("orders"))
            .and("extensions", Body.of("code", "ACCESS_DENIED"));

    /** Of protected customer data: 1 opens orders, and 2 their addresses. The province is always hidden. */
    volatile int approvedLevel = 2;

    private final String sku;
    private final AtomicInteger day = new AtomicInteger();

    MockShopify(String sku) {
        this.sku = sku;
    }

    void expireToken() {
        day.incrementAndGet();
    }

    void answer(HttpExchange exchange, TestReceiver.Call call) throws IOException {
        JsonObject asked = JsonFactory.read(call.body());
        String token = "token-of-day-" + day.get();
        if (exchange.getRequestURI().getPath().endsWith("/admin/oauth/access_token")
                && asked.equals(Body.of("grant_type", "client_credentials")
                        .and("client_id", "app")
                        .and("client_secret", TestRoute.SECRET)
                        .json())) {
            JsonPeer.answer(
                    exchange,
                    Body.of("access_token", token)
                            .and("expires_in", 86_399)
                            .json()
                            .toString());
        } else if (approvedLevel == 0) {
            JsonPeer.answer(
                    exchange, Body.of("errors", List.of(NOT_APPROVED)).json().toString());
        } else if (isSortedByAnotherField(asked)) {
            JsonPeer.answer(
                    exchange,
                    Body.of("errors", List.of(Body.of("message", "Timeout")))
                            .json()
                            .toString());
        } else if (call.header("x-shopify-access-token").equals(token)) {
            JsonPeer.answer(
                    exchange,
                    Body.of("data", data(asked.getJsonObject("variables")))
                            .and("errors", List.of(HIDDEN))
                            .json()
                            .toString());
        } else {
            exchange.sendResponseHeaders(401, -1);
        }
    }

    /** In a large store such a search can fail. */
    private static boolean isSortedByAnotherField(JsonObject asked) {
        return asked.getJsonObject("variables").getString("filter", "").startsWith("updated_at:")
                && !asked.getString("query").contains("sortKey: UPDATED_AT");
    }

    private Body data(JsonObject variables) {
        if (variables.containsKey("metafields")) {
            return Body.of("metafieldsSet", Body.of("userErrors", List.of()));
        }
        return switch (variables.getString("after", "")) {
            case "lines" -> Body.of("order", Body.of("lineItems", lines("")));
            case "orders" -> Body.of("orders", page(order(2002, "UNFULFILLED").and("lineItems", lines("lines")), ""));
            default -> Body.of("orders", page(order(2001, "FULFILLED").and("lineItems", lines("")), "orders"));
        };
    }

    private Body order(int id, String status) {
        return Body.of("id", "gid://shopify/Order/" + id)
                .and("legacyResourceId", String.valueOf(id))
                .and("name", "#" + id)
                .and("updatedAt", "2026-06-01T08:00:00Z")
                .and("displayFulfillmentStatus", status)
                .and(
                        "shippingAddress",
                        approvedLevel == 2
                                ? Body.of("countryCodeV2", "DE").and("city", "Hamburg")
                                : Body.of("countryCodeV2", "DE"));
    }

    private Body lines(String next) {
        return page(Body.of("sku", sku).and("currentQuantity", 1), next);
    }

    private static Body page(Body node, String next) {
        return Body.of("nodes", List.of(node))
                .and("pageInfo", Body.of("hasNextPage", !next.isEmpty()).and("endCursor", next));
    }
}
