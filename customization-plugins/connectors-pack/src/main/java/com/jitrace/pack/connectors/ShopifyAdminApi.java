package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.Conversation;
import java.util.Map;

/** Shopify's GraphQL Admin API, with a token that is valid now. */
record ShopifyAdminApi(Map<String, String> headers) {
    private static final String PATH = "/admin/api/2026-07/graphql.json";
    private static final String TOKEN_PATH = "/admin/oauth/access_token";

    static boolean hasClient(Map<String, String> settings) {
        return !settings.getOrDefault("client-id", "").isEmpty()
                && !settings.getOrDefault("client-secret", "").isEmpty();
    }

    /** An app's token lasts 24 hours and a connector stores nothing, so each conversation fetches one. */
    static Conversation<ShopifyAdminApi> signIn(Map<String, String> settings) {
        Conversation<String> token = hasClient(settings)
                ? Conversation.call(
                                TOKEN_PATH,
                                Map.of("Accept", "application/json"),
                                ExternalJsonValue.write(Map.of(
                                        "grant_type", "client_credentials",
                                        "client_id", settings.getOrDefault("client-id", ""),
                                        "client_secret", settings.getOrDefault("client-secret", ""))))
                        .map(answer -> ExternalJsonValue.parse(answer)
                                .required("access_token")
                                .text())
                : new Conversation.Done<>(settings.getOrDefault("access-token", ""));
        return token.map(value -> new ShopifyAdminApi(Map.of("X-Shopify-Access-Token", value)));
    }

    /** The Basic plan hides most of a buyer's address from a merchant's own app, and each hidden field is an error. */
    Conversation<ExternalJsonValue> ask(String query, Map<String, ?> variables) {
        return GraphQlClient.ask(
                PATH,
                headers,
                query,
                variables,
                error -> error.has("path")
                        && error.at("path").list().stream()
                                .anyMatch(step -> step.text().equals("shippingAddress")));
    }
}
