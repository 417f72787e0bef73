package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import com.jitrace.spi.connector.Conversation;
import java.util.Map;
import java.util.function.Predicate;

/** Requests to a GraphQL server, which reports its errors with the status 200. */
final class GraphQlClient {
    private GraphQlClient() {}

    static Conversation<ExternalJsonValue> ask(
            String path, Map<String, String> headers, String query, Map<String, ?> variables) {
        return ask(path, headers, query, variables, error -> false);
    }

    /** @param harmless an error about a field that the caller can do without */
    static Conversation<ExternalJsonValue> ask(
            String path,
            Map<String, String> headers,
            String query,
            Map<String, ?> variables,
            Predicate<ExternalJsonValue> harmless) {
        return Conversation.call(path, headers, ExternalJsonValue.write(Map.of("query", query, "variables", variables)))
                .map(ExternalJsonValue::parse)
                .map(answer -> answer.at("errors").at(0).has("path")
                                && answer.at("errors").list().stream().allMatch(harmless)
                        ? answer
                        : withoutErrors(answer, "errors"))
                .map(answer -> answer.required("data"));
    }

    static ExternalJsonValue withoutErrors(ExternalJsonValue answer, String field) {
        ExternalJsonValue first = answer.at(field).at(0);
        if (first.has("message")) {
            throw new ConnectorFault("fault.refused", first.text("message"));
        }
        return answer;
    }
}
