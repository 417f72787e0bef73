package com.jitrace.app.web.monitoring;

import com.jitrace.app.json.JsonFactory;
import com.sun.net.httpserver.HttpExchange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.Readiness;

/** The answers of {@code /health} for monitors, in the form of MicroProfile Health. */
@ApplicationScoped
public class HealthResponses {
    /** The entry by which a check that is down says that the start is not finished. */
    public static final String START = "start";

    private static final int UP = 200;
    private static final int UNKNOWN = 404;
    private static final int DOWN = 503;

    private final Instance<HealthCheck> checks;

    @Inject
    HealthResponses(@Readiness Instance<HealthCheck> checks) {
        this.checks = checks;
    }

    void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            switch (exchange.getRequestURI().getPath()) {
                case "/health/live" -> send(exchange, UP, "{\"status\":\"UP\",\"checks\":[]}");
                case "/health/ready" -> ready(exchange);
                default -> send(exchange, UNKNOWN, "{\"addresses\":[\"/metrics\",\"/health/live\",\"/health/ready\"]}");
            }
        }
    }

    enum State {
        STARTING,
        READY,
        NOT_READY
    }

    State state() {
        State state = State.READY;
        for (HealthCheck check : checks) {
            HealthCheckResponse answer = ask(check);
            if (answer.getStatus() != Status.UP) {
                if (answer.getData().filter(data -> data.containsKey(START)).isPresent()) {
                    return State.STARTING;
                }
                state = State.NOT_READY;
            }
        }
        return state;
    }

    private void ready(HttpExchange exchange) throws IOException {
        boolean up = true;
        JsonArrayBuilder answers = JsonFactory.array();
        for (HealthCheck check : checks) {
            HealthCheckResponse answer = ask(check);
            up &= answer.getStatus() == Status.UP;
            answers.add(json(answer));
        }
        String body = JsonFactory.object()
                .add("status", up ? "UP" : "DOWN")
                .add("checks", answers)
                .build()
                .toString();
        send(exchange, up ? UP : DOWN, body);
    }

    private static HealthCheckResponse ask(HealthCheck check) {
        try {
            return check.call();
        } catch (RuntimeException e) {
            return new HealthCheckResponse(
                    "broken check", Status.DOWN, Optional.of(Map.of("error", String.valueOf(e.getMessage()))));
        }
    }

    private static JsonObjectBuilder json(HealthCheckResponse answer) {
        JsonObjectBuilder data = JsonFactory.object();
        answer.getData()
                .ifPresent(all -> all.forEach((name, value) -> {
                    if (value instanceof Long number) {
                        data.add(name, number);
                    } else if (value instanceof Boolean yes) {
                        data.add(name, yes);
                    } else {
                        data.add(name, String.valueOf(value));
                    }
                }));
        return JsonFactory.object()
                .add("name", answer.getName())
                .add("status", answer.getStatus().name())
                .add("data", data);
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }
}
