package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.WebApplicationException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a JSON object with the record that it shall be bound to, because JSON-B alone would turn 1.9 into 1 and could not name a wrong field.
 * A component is required unless it is an {@link Optional}; {@code null} counts as left out; whole numbers are not negative. An unknown
 * field is refused, because its sender may have meant it to narrow the request.
 */
final class RequestBodyValidator {
    /** Cached, because reflection on a record costs more than the check. */
    private static final Map<Class<?>, List<Field>> FIELDS = new ConcurrentHashMap<>();

    private record Field(String name, Type type, boolean optional) {
        static List<Field> of(Class<?> record) {
            return Stream.of(record.getRecordComponents())
                    .map(component -> new Field(
                            JsonFieldNames.of(component),
                            component.getGenericType(),
                            component.getType() == Optional.class))
                    .toList();
        }
    }

    private final JsonObjectBuilder fitting = JsonFactory.object();
    private final Map<String, WebApplicationException> faults = new LinkedHashMap<>();

    /** @param path the way to this object for messages, like {@code "vendors[2]."} */
    RequestBodyValidator(JsonObject sent, Class<?> type, String path) {
        List<Field> fields = FIELDS.computeIfAbsent(type, Field::of);
        AcceptsFieldsOf answer = type.getAnnotation(AcceptsFieldsOf.class);
        JsonObject json = answer == null
                ? sent
                : ReadOnlyFields.without(sent, type, answer.value()).asJsonObject();
        if (!type.isAnnotationPresent(OpenToUnknownFields.class)) {
            refuseUnknown(json, fields, path);
        }
        for (Field field : fields) {
            String name = field.name();
            JsonValue value = json.getOrDefault(name, JsonValue.NULL);
            if (!field.optional()) {
                fitting.add(name, checked(value, field.type(), path + name));
            } else {
                addOptional(name, value, argument(field.type(), 0), path);
            }
        }
    }

    private static void refuseUnknown(JsonObject json, List<Field> fields, String path) {
        json.forEach((name, value) -> {
            if (!isNull(value)
                    && fields.stream().noneMatch(field -> field.name().equals(name))) {
                throw RequestValidation.refuse(
                        "FIELD_UNKNOWN",
                        "The field \"" + path + name + "\" is unknown. Known are "
                                + fields.stream().map(Field::name).collect(Collectors.joining(", ")) + ".");
            }
        });
    }

    private void addOptional(String name, JsonValue value, Type type, String path) {
        try {
            if (!isNull(value)) {
                fitting.add(name, checked(value, type, path + name));
            }
        } catch (WebApplicationException fault) {
            faults.put(name, fault);
        }
    }

    /** The fields that have the right form. Call it once. */
    JsonObject fitting() {
        return fitting.build();
    }

    /** Refuses the first optional field of a wrong form, unless it is among those that the request does not use. */
    void refuseFaults(Set<String> unused) {
        faults.forEach((field, fault) -> {
            if (!unused.contains(field)) {
                throw fault;
            }
        });
    }

    /** Returns the value without null fields, or throws the answer 400 that names the field. */
    static JsonValue checked(JsonValue value, Type type, String field) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (raw == String.class || raw.isEnum()) {
            return text(value, raw, field);
        }
        if (raw == int.class || raw == Integer.class) {
            return whole(value, field, Integer.MAX_VALUE);
        }
        if (raw == long.class || raw == Long.class) {
            return whole(value, field, Long.MAX_VALUE);
        }
        if (raw == double.class || raw == Double.class) {
            return demand(value instanceof JsonNumber, value, field, "a number");
        }
        if (raw == boolean.class || raw == Boolean.class) {
            return demand(isBoolean(value), value, field, "true or false");
        }
        if (raw == List.class) {
            return list(value, argument(type, 0), field);
        }
        if (raw == JsonValue.class) {
            return value;
        }
        JsonObject object =
                demand(value instanceof JsonObject, value, field, "an object").asJsonObject();
        if (raw == Map.class) {
            JsonObjectBuilder entries = JsonFactory.object();
            String path = field.isEmpty() ? "" : field + ".";
            object.forEach((key, one) -> entries.add(key, checked(one, argument(type, 1), path + key)));
            return entries.build();
        }
        if (!raw.isRecord()) {
            throw new IllegalArgumentException("a body cannot have a field of " + type);
        }
        RequestBodyValidator inner = new RequestBodyValidator(object, raw, field + ".");
        inner.refuseFaults(Set.of());
        return inner.fitting();
    }

    private static JsonValue text(JsonValue value, Class<?> type, String field) {
        if (isNull(value)) {
            throw RequestValidation.missing(field);
        }
        if (!(value instanceof JsonString text)) {
            throw RequestValidation.wrongForm(field, "text");
        }
        if (!type.isEnum()) {
            return value;
        }
        List<String> names = Stream.of(type.getEnumConstants())
                .map(one -> ((Enum<?>) one).name())
                .toList();
        return demand(names.contains(text.getString()), value, field, "one of " + String.join(", ", names));
    }

    static JsonNumber whole(JsonValue value, String field, long max) {
        if (value instanceof JsonNumber number
                && number.isIntegral()
                && number.bigIntegerValue().signum() >= 0
                && number.bigIntegerValue().compareTo(BigInteger.valueOf(max)) <= 0) {
            return number;
        }
        throw RequestValidation.wrongForm(field, "a whole number from 0 to " + max);
    }

    private static JsonValue list(JsonValue value, Type element, String field) {
        if (element == String.class) {
            boolean texts = value instanceof JsonArray array && array.stream().allMatch(JsonString.class::isInstance);
            return demand(texts, value, field, "a list of texts");
        }
        JsonArray array =
                demand(value instanceof JsonArray, value, field, "a list").asJsonArray();
        JsonArrayBuilder elements = JsonFactory.array();
        for (int i = 0; i < array.size(); i++) {
            elements.add(checked(array.get(i), element, field + "[" + i + "]"));
        }
        return elements.build();
    }

    private static JsonValue demand(boolean fits, JsonValue value, String field, String form) {
        if (!fits) {
            throw RequestValidation.wrongForm(field, form);
        }
        return value;
    }

    private static boolean isNull(JsonValue value) {
        return value.getValueType() == JsonValue.ValueType.NULL;
    }

    private static boolean isBoolean(JsonValue value) {
        return value.getValueType() == JsonValue.ValueType.TRUE || value.getValueType() == JsonValue.ValueType.FALSE;
    }

    private static Type argument(Type generic, int index) {
        return ((ParameterizedType) generic).getActualTypeArguments()[index];
    }
}
