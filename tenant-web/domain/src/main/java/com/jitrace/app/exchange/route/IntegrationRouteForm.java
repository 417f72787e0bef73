package com.jitrace.app.exchange.route;

import java.util.Map;

/**
 * A route as typed.
 *
 * @param key the id of one of the person's API keys, or "" for a new key that only the route has
 * @param settings an empty secret keeps the stored one
 */
public record IntegrationRouteForm(
        String name, String connector, String place, String key, int everyMinutes, Map<String, String> settings) {
    public static final int USUAL_MINUTES = 5;

    public IntegrationRouteForm {
        name = name.replaceAll("\\p{Cc}", " ").strip();
        settings = Map.copyOf(settings);
    }

    String setting(String id) {
        return settings.getOrDefault(id, "").strip();
    }

    IntegrationRouteForm with(String otherKey, Map<String, String> otherSettings) {
        return new IntegrationRouteForm(name, connector, place, otherKey, everyMinutes, otherSettings);
    }

    /** The settings may hold secrets. */
    @Override
    public String toString() {
        return name;
    }
}
