package com.jitrace.app.exchange.route.transport;

import com.jitrace.app.exchange.route.ConnectorCalls;
import com.jitrace.app.exchange.route.Route;
import com.jitrace.app.exchange.route.RouteFailure;
import com.jitrace.app.outbound.OutboundAnswer;
import com.jitrace.app.outbound.OutboundFailure;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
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
public class RouteRequests {
    static final int REQUESTS_MAX = 10;
    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int EXCERPT_BYTES_MAX = 300;

    private final ConnectorCalls connectors;
    private final OutboundGuard guard;

    @Inject
    RouteRequests(ConnectorCalls connectors, OutboundGuard guard) {
        this.connectors = connectors;
        this.guard = guard;
    }

    public <C extends Connector, T> T converse(
            Route route, Class<C> kind, BiFunction<C, Map<String, String>, Conversation<T>> opening) {
        Conversation<T> state = connectors.call(route, kind, opening);
        for (int sent = 0; sent < REQUESTS_MAX && state instanceof Conversation.Call<T> call; sent++) {
            String answer = send(route, call);
            state = connectors.read(
                    route,
                    kind,
                    answer.length(),
                    (connector, settings) -> call.next().apply(answer));
        }
        if (state instanceof Conversation.Done<T> done) {
            return done.result();
        }
        throw new RouteFailure("routes.connector-broken");
    }

    private String send(Route route, Conversation.Call<?> call) {
        Map<String, String> headers = new HashMap<>(call.headers());
        headers.putIfAbsent("Content-Type", "application/json");
        URI address = URI.create(route.setting("address").replaceFirst("/+$", "") + call.path());
        try {
            OutboundAnswer answer = guard.send(OutboundRequest.of(
                            call.json().isEmpty() ? "GET" : "POST",
                            address,
                            headers,
                            call.json().getBytes(StandardCharsets.UTF_8))
                    .limited(TIMEOUT, ANSWER_BYTES_MAX));
            if (answer.status() == 401 || answer.status() == 403) {
                throw new RouteFailure("routes.sign-in-refused");
            }
            if (!answer.isSuccess()) {
                throw new RouteFailure(
                        "routes.status",
                        answer.status(),
                        new String(
                                answer.body(),
                                0,
                                Math.min(answer.body().length, EXCERPT_BYTES_MAX),
                                StandardCharsets.UTF_8));
            }
            return answer.text();
        } catch (OutboundFailure e) {
            throw new RouteFailure(e.reason().textKey());
        }
    }
}
