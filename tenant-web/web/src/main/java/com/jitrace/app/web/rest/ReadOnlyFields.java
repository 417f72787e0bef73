package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the fields that an answer has and its request lacks, for {@link AcceptsFieldsOf}. */
final class ReadOnlyFields {
    /** Any answer to a change can have it. */
    private static final String IGNORED = "ignored";

    private ReadOnlyFields() {}

    /** The value without those fields, at any depth. */
    static JsonValue without(JsonValue value, Type request, Type answer) {
        if (value instanceof JsonArray list) {
            JsonArrayBuilder kept = JsonFactory.array();
            list.forEach(element -> kept.add(without(element, request, answer)));
            return kept.build();
        }
        Map<String, Type> written = fields(request);
        Map<String, Type> read = fields(answer);
        if (!(value instanceof JsonObject object) || written.isEmpty()) {
            return value;
        }
        JsonObjectBuilder kept = JsonFactory.object();
        object.forEach((name, field) -> {
            Type ofRequest = written.get(name);
            Type ofAnswer = read.get(name);
            if (ofRequest != null) {
                kept.add(name, ofAnswer == null ? field : without(field, ofRequest, ofAnswer));
            } else if (ofAnswer == null && !name.equals(IGNORED)) {
                kept.add(name, field);
            }
        });
        return kept.build();
    }

    /** Whether this is such a field at the top of the request. */
    static boolean contains(Class<?> request, String name) {
        AcceptsFieldsOf answer = request.getAnnotation(AcceptsFieldsOf.class);
        return answer != null
                && fields(answer.value()).containsKey(name)
                && !fields(request).containsKey(name);
    }

    /** Of a record, also inside a list or an optional; none for any other type. */
    private static Map<String, Type> fields(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == Map.class ? Map.of() : fields(generic.getActualTypeArguments()[0]);
        }
        return type instanceof Class<?> record && record.isRecord()
                ? Stream.of(record.getRecordComponents())
                        .collect(Collectors.toMap(JsonFieldNames::of, RecordComponent::getGenericType))
                : Map.of();
    }
}
