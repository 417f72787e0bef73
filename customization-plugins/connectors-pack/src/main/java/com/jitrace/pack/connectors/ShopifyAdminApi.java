package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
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

    Conversation<ExternalJsonValue> ask(String query, Map<String, ?> variables) {
        return GraphQlClient.post(PATH, headers, query, variables).map(answer -> {
            if (answer.at("errors").at(0).has("message")) {
                answer.at("errors").list().stream()
                        .filter(error -> !isAboutAddress(error))
                        .findFirst()
                        .ifPresent(error -> {
                            throw fault(error.text("message"));
                        });
            }
            return answer.required("data");
        });
    }

    /** Without level 2 of protected customer data each field of an address is an error. The order's receipt then says that its region is missing. */
    private static boolean isAboutAddress(ExternalJsonValue error) {
        return error.has("path")
                && error.at("path").list().stream().anyMatch(step -> step.text().equals("shippingAddress"));
    }

    /** A missing scope has the same error code, so only the words tell the two apart. */
    private static ConnectorFault fault(String message) {
        return new ConnectorFault(
                message.contains("not approved to access") ? "fault.shopify-customer-data" : "fault.refused", message);
    }
}
