package com.jitrace.app.exchange.route;

import com.jitrace.app.text.BilingualText;
import java.util.List;

/**
 * A setting in the form of a route.
 *
 * @param choices the only values, the first being the usual one; empty for a typed value
 */
public record IntegrationRouteField(
        String id, BilingualText label, Input input, boolean required, List<String> choices) {
    public enum Input {
        LINE,
        PAIRS,
        CHOICE,
        SECRET,
        SECRET_LINES
    }

    static IntegrationRouteField mandatory(String id, Input input) {
        return new IntegrationRouteField(id, label(id), input, true, List.of());
    }

    static IntegrationRouteField optional(String id, Input input) {
        return new IntegrationRouteField(id, label(id), input, false, List.of());
    }

    static IntegrationRouteField choice(String id, List<String> choices) {
        return new IntegrationRouteField(id, label(id), Input.CHOICE, false, choices);
    }

    private static BilingualText label(String id) {
        return BilingualText.of("routes.field." + id);
    }

    public boolean isSecret() {
        return input == Input.SECRET || input == Input.SECRET_LINES;
    }
}
