package com.jitrace.app.exchange.route.transport;

import com.jitrace.app.exchange.route.ConnectorCaller;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.Conversation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** Makes the HTTP requests that a connector describes, through the guard and only to the route's own server. */
@ApplicationScoped
public class RouteHttpClient {
    static final int REQUESTS_MAX = 10;
    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int EXCERPT_BYTES_MAX = 300;

    private final ConnectorCaller connectorCaller;
    private final OutboundGuard guard;

    @Inject
    RouteHttpClient(ConnectorCaller connectorCaller, OutboundGuard guard) {
        this.connectorCaller = connectorCaller;
        this.guard = guard;
    }

    public <C extends Connector, T> T converse(
            IntegrationRoute route, Class<C> kind, BiFunction<C, Map<String, String>, Conversation<T>> opening) {
        Conversation<T> state = connectorCaller.call(route, kind, opening);
        for (int sent = 0; sent < REQUESTS_MAX && state instanceof Conversation.Call<T> call; sent++) {
            String answer = send(route, call);
            state = connectorCaller.read(
                    route,
                    kind,
                    answer.length(),
                    (connector, settings) -> call.next().apply(answer));
        }
        if (state instanceof Conversation.Done<T> done) {
            return done.result();
        }
        throw new IntegrationRouteException("routes.connector-broken");
    }

    private String send(IntegrationRoute route, Conversation.Call<?> call) {
        Map<String, String> headers = new HashMap<>(call.headers());
        headers.putIfAbsent("Content-Type", "application/json");
        URI address = URI.create(route.setting("address").replaceFirst("/+$", "") + call.path());
        try {
            OutboundResponse answer = guard.send(OutboundRequest.of(
                            call.json().isEmpty() ? "GET" : "POST",
                            address,
                            headers,
                            call.json().getBytes(StandardCharsets.UTF_8))
                    .limited(TIMEOUT, ANSWER_BYTES_MAX));
            if (answer.status() == 401 || answer.status() == 403) {
                throw new IntegrationRouteException("routes.sign-in-refused");
            }
            if (!answer.isSuccess()) {
                throw new IntegrationRouteException(
                        "routes.status",
                        answer.status(),
                        new String(
                                answer.body(),
                                0,
                                Math.min(answer.body().length, EXCERPT_BYTES_MAX),
                                StandardCharsets.UTF_8));
            }
            return answer.text();
        } catch (OutboundException e) {
            throw new IntegrationRouteException(e.reason().textKey());
        }
    }
}
