package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import com.jitrace.spi.connector.ConnectorSetting;
import com.jitrace.spi.connector.Conversation;
import com.jitrace.spi.connector.HookConnector;
import com.jitrace.spi.connector.PollConnector;
import com.jitrace.spi.connector.ShopConnector;
import com.jitrace.spi.connector.TradeDocument;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Reads Shopify's orders from its webhooks and its Admin API, and writes the buyer's links into the order's metafield {@code jitrace.links}. */
final class ShopifyConnector extends BaseConnector implements HookConnector, PollConnector, ShopConnector {
    private static final Set<String> TOPICS =
            Set.of("orders/create", "orders/paid", "orders/updated", "orders/cancelled");
    private static final String SET_LINKS = """
            mutation ($metafields: [MetafieldsSetInput!]!) {
              metafieldsSet(metafields: $metafields) { userErrors { message } }
            }""";

    ShopifyConnector() {
        super(
                "shopify",
                ConnectorSetting.optionalText("client-id"),
                ConnectorSetting.optionalPassword("client-secret"),
                ConnectorSetting.optionalPassword("signing-secret"),
                ConnectorSetting.optionalPassword("access-token"));
    }

    @Override
    public void checkSettings(Map<String, String> settings) {
        boolean hasToken = !settings.getOrDefault("access-token", "").isEmpty();
        if (signingSecret(settings).isEmpty() || !(hasToken || ShopifyAdminApi.hasClient(settings))) {
            throw new ConnectorFault("fault.shopify-access");
        }
    }

    /** An app's own subscriptions are signed with its client secret. */
    private static String signingSecret(Map<String, String> settings) {
        String own = settings.getOrDefault("signing-secret", "");
        return own.isEmpty() ? settings.getOrDefault("client-secret", "") : own;
    }

    @Override
    public Conversation<PollPage> poll(Instant since, int offset, Map<String, String> settings) {
        return pollAfter(since, "", settings);
    }

    @Override
    public Conversation<PollPage> pollAfter(Instant since, String cursor, Map<String, String> settings) {
        return ShopifyAdminApi.signIn(settings).then(api -> new ShopifyOrderReader(api).page(since, cursor));
    }

    @Override
    public boolean isSigned(Map<String, String> headers, byte[] body, Map<String, String> settings) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(signingSecret(settings).getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
            return MessageDigest.isEqual(
                    Base64.getEncoder().encode(mac.doFinal(body)),
                    headers.getOrDefault("x-shopify-hmac-sha256", "").getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
    }

    @Override
    public List<TradeDocument> receive(Map<String, String> headers, byte[] body, Map<String, String> settings) {
        if (!TOPICS.contains(headers.getOrDefault("x-shopify-topic", ""))) {
            return List.of();
        }
        ExternalJsonValue order = ExternalJsonValue.parse(new String(body, StandardCharsets.UTF_8));
        ExternalJsonValue address = order.at("shipping_address");
        return List.of(new TradeDocument.Order(
                order.required("id").text(),
                order.text("name"),
                new TradeDocument.Destination(
                        address.text("country_code"), address.text("province"), address.text("city")),
                order.required("line_items").list().stream()
                        .map(line -> new TradeDocument.OrderLine(
                                line.text("sku"),
                                line.whole(line.has("current_quantity") ? "current_quantity" : "quantity")))
                        .toList(),
                order.has("cancelled_at") || order.text("financial_status").equals("voided"),
                order.has("closed_at")
                        || order.isTrue("test")
                        || order.text("fulfillment_status").equals("fulfilled"),
                order.time("updated_at")));
    }

    @Override
    public Conversation<?> sendLinks(String orderId, List<String> links, Map<String, String> settings) {
        Map<String, String> field = Map.of(
                "ownerId",
                "gid://shopify/Order/" + orderId,
                "namespace",
                "jitrace",
                "key",
                "links",
                "type",
                "multi_line_text_field",
                "value",
                String.join("\n", links));
        return ShopifyAdminApi.signIn(settings)
                .then(api -> api.ask(SET_LINKS, Map.of("metafields", List.of(field))))
                .map(data -> GraphQlClient.withoutErrors(data.required("metafieldsSet"), "userErrors"));
    }
}
