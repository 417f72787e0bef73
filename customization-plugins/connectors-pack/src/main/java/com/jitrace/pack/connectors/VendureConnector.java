package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.ShopConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads placed orders from Vendure's Admin API, and writes the buyer's links into the order's custom field {@code jitraceLinks}. */
final class VendureConnector extends BaseConnector implements PollConnector, ShopConnector {
    /** Asks for the custom field too, so that a shop without it is told before the first sale. */
    private static final String ORDERS = """
            query ($since: DateTime!, $skip: Int!, $take: Int!) {
              orders(options: {
                filter: {updatedAt: {after: $since}, orderPlacedAt: {isNull: false}},
                sort: {id: ASC}, skip: $skip, take: $take
              }) {
                items {
                  id code state updatedAt
                  customFields { jitraceLinks }
                  shippingAddress { countryCode province city }
                  lines { quantity productVariant { sku } }
                }
              }
            }""";

    private static final String SET_LINKS = """
            mutation ($id: ID!, $links: String!) {
              setOrderCustomFields(input: {id: $id, customFields: {jitraceLinks: $links}}) { id }
            }""";

    VendureConnector() {
        super("vendure", ConnectorSetting.password("api-key"), ConnectorSetting.optionalText("channel"));
    }

    @Override
    public Conversation<PollPage> poll(Instant since, int offset, Map<String, String> settings) {
        return GraphQlClient.ask(
                        "",
                        headers(settings),
                        ORDERS,
                        Map.of("since", since.toString(), "skip", offset, "take", PAGE_ROWS))
                .map(data -> page(
                        data.required("orders").required("items").list(),
                        order -> order.time("updatedAt"),
                        VendureConnector::order));
    }

    @Override
    public Conversation<?> sendLinks(String orderId, List<String> links, Map<String, String> settings) {
        return GraphQlClient.ask(
                        "", headers(settings), SET_LINKS, Map.of("id", orderId, "links", String.join("\n", links)))
                .map(data -> data.required("setOrderCustomFields"));
    }

    private static Map<String, String> headers(Map<String, String> settings) {
        String key = settings.getOrDefault("api-key", "");
        String channel = settings.getOrDefault("channel", "");
        return channel.isEmpty()
                ? Map.of("vendure-api-key", key)
                : Map.of("vendure-api-key", key, "vendure-token", channel);
    }

    private static TradeDocument order(ExternalJsonValue order) {
        ExternalJsonValue address = order.at("shippingAddress");
        return new TradeDocument.Order(
                order.required("id").text(),
                order.text("code"),
                new TradeDocument.Destination(
                        address.text("countryCode"), address.text("province"), address.text("city")),
                order.required("lines").list().stream()
                        .map(line -> new TradeDocument.OrderLine(
                                line.at("productVariant").text("sku"), line.whole("quantity")))
                        .toList(),
                order.text("state").equals("Cancelled"),
                Set.of("Shipped", "Delivered").contains(order.text("state")),
                order.time("updatedAt"));
    }
}
