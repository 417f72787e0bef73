package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import com.jitrace.spi.connector.Conversation;
import java.util.Map;

/** Requests to a GraphQL server, which reports its errors with the status 200. */
final class GraphQlClient {
    private GraphQlClient() {}

    /** The answer's data; any error is a fault. */
    static Conversation<ExternalJsonValue> ask(
            String path, Map<String, String> headers, String query, Map<String, ?> variables) {
        return post(path, headers, query, variables)
                .map(answer -> withoutErrors(answer, "errors").required("data"));
    }

    /** The whole answer, for a caller that judges the errors itself. */
    static Conversation<ExternalJsonValue> post(
            String path, Map<String, String> headers, String query, Map<String, ?> variables) {
        return Conversation.call(path, headers, ExternalJsonValue.write(Map.of("query", query, "variables", variables)))
                .map(ExternalJsonValue::parse);
    }

    static ExternalJsonValue withoutErrors(ExternalJsonValue answer, String field) {
        ExternalJsonValue first = answer.at(field).at(0);
        if (first.has("message")) {
            throw new ConnectorFault("fault.refused", first.text("message"));
        }
        return answer;
    }
}
