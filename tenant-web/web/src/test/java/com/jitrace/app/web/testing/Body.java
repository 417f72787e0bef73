package com.jitrace.app.web.testing;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;

/** The JSON of a request, field by field. A value is a text, a number, a truth value, a body, a JSON value, or a list of them. */
public record Body(JsonObject json) {
    public static final Body EMPTY = new Body(JsonValue.EMPTY_JSON_OBJECT);

    public static Body of(String field, Object value) {
        return EMPTY.and(field, value);
    }

    /** Names items of the batch that the request's path names. */
    public static Body range(int first, int last) {
        return of("first", first).and("last", last);
    }

    /** Goods by their codes or labels. */
    public static Body codes(String... codes) {
        return of("codes", List.of(codes));
    }

    /** A copy with this field. */
    public Body and(String field, Object value) {
        var copy = JsonFactory.object();
        json.forEach(copy::add);
        return new Body(copy.add(field, json(value)).build());
    }

    /** A copy with this ISO 3166-2 region. */
    public Body in(String region) {
        return and("region", region);
    }

    private static JsonValue json(Object value) {
        return switch (value) {
            case Body body -> body.json;
            case JsonValue json -> json;
            case List<?> list ->
                JsonFactory.array(list.stream().map(Body::json).toList()).build();
            default -> JsonFactory.array(List.of(value)).build().getFirst();
        };
    }
}
