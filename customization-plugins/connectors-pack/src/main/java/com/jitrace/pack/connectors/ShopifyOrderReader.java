package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.PollConnector.PollPage;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the orders that have changed from Shopify's Admin API. */
record ShopifyOrderReader(ShopifyAdminApi api) {
    /** A query may cost 1,000 points, and each line that it could return costs up to one. */
    private static final String ORDERS = """
            query ($filter: String!, $after: String) {
              orders(first: 8, after: $after, query: $filter, sortKey: UPDATED_AT) {
                pageInfo { hasNextPage endCursor }
                nodes {
                  id legacyResourceId name updatedAt cancelledAt closed test displayFinancialStatus displayFulfillmentStatus
                  shippingAddress { countryCodeV2 province city }
                  lineItems(first: 100) { pageInfo { hasNextPage endCursor } nodes { sku currentQuantity } }
                }
              }
            }""";

    private static final String MORE_LINES = """
            query ($id: ID!, $after: String!) {
              order(id: $id) {
                lineItems(first: 250, after: $after) { pageInfo { hasNextPage endCursor } nodes { sku currentQuantity } }
              }
            }""";

    /** A route stores its cursor, which is valid only for the sorting that made it. With any other the round begins again. */
    private static final String SORTING = "UPDATED_AT ";

    Conversation<PollPage> page(Instant since, String cursor) {
        String filter = "updated_at:>='" + since.truncatedTo(ChronoUnit.SECONDS) + "'";
        return api.ask(
                        ORDERS,
                        cursor.startsWith(SORTING)
                                ? Map.of("filter", filter, "after", cursor.substring(SORTING.length()))
                                : Map.of("filter", filter))
                .then(data -> read(data.required("orders")));
    }

    private Conversation<PollPage> read(ExternalJsonValue page) {
        List<ExternalJsonValue> rows = page.required("nodes").list();
        Conversation<List<TradeDocument>> orders = new Conversation.Done<>(List.of());
        for (ExternalJsonValue row : rows) {
            orders = orders.then(earlier -> lines(row.text("id"), row.required("lineItems"))
                    .map(lines -> Stream.concat(earlier.stream(), Stream.of(order(row, lines)))
                            .toList()));
        }
        Instant newest = rows.stream()
                .map(row -> row.time("updatedAt"))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        boolean more = !next(page).isEmpty();
        return orders.map(all -> new PollPage(all, rows.size(), newest, more, more ? SORTING + next(page) : ""));
    }

    private Conversation<List<ExternalJsonValue>> lines(String order, ExternalJsonValue page) {
        List<ExternalJsonValue> lines = page.required("nodes").list();
        return next(page).isEmpty()
                ? new Conversation.Done<>(lines)
                : api.ask(MORE_LINES, Map.of("id", order, "after", next(page)))
                        .then(data -> lines(order, data.required("order").required("lineItems")))
                        .map(rest ->
                                Stream.concat(lines.stream(), rest.stream()).toList());
    }

    /** "" after the last page. */
    private static String next(ExternalJsonValue page) {
        return page.at("pageInfo").isTrue("hasNextPage") ? page.at("pageInfo").text("endCursor") : "";
    }

    private static TradeDocument order(ExternalJsonValue row, List<ExternalJsonValue> lines) {
        ExternalJsonValue address = row.at("shippingAddress");
        return new TradeDocument.Order(
                row.required("legacyResourceId").text(),
                row.text("name"),
                new TradeDocument.Destination(
                        address.text("countryCodeV2"), address.text("province"), address.text("city")),
                lines.stream()
                        .map(line -> new TradeDocument.OrderLine(line.text("sku"), line.whole("currentQuantity")))
                        .toList(),
                row.has("cancelledAt") || row.text("displayFinancialStatus").equals("VOIDED"),
                row.isTrue("closed")
                        || row.isTrue("test")
                        || row.text("displayFulfillmentStatus").equals("FULFILLED"),
                row.time("updatedAt"));
    }
}
