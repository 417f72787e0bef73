package com.jitrace.app.exchange.route;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Records and lists in the text columns of routes. */
public final class IntegrationRouteJson {
    private static final Jsonb JSON = JsonbBuilder.create();

    private IntegrationRouteJson() {}

    public static String write(Object value) {
        return JSON.toJson(value);
    }

    public static <T> T read(String json, Class<T> type) {
        return JSON.fromJson(json, type);
    }

    public static <T> List<T> list(String json, Class<T[]> type) {
        return List.of(read(json, type));
    }

    static Map<String, String> texts(String json) {
        JsonObject object = JsonFactory.read(json);
        return object.keySet().stream().collect(Collectors.toMap(name -> name, object::getString));
    }
}
