package com.jitrace.app.web.rest.description;

import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.rest.JsonFieldNames;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbNillable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Makes the records' schemas say what binding does: a component is required unless it is an {@link Optional}, and nothing else is a field. */
final class OpenApiRecordSchemaAdjuster {
    private static final String REFERENCE = "#/components/schemas/";
    private static final Class<org.eclipse.microprofile.openapi.annotations.media.Schema> ANNOTATION =
            org.eclipse.microprofile.openapi.annotations.media.Schema.class;

    private final Map<String, Schema> scanned;
    private final Map<String, Class<?>> records = new TreeMap<>();

    OpenApiRecordSchemaAdjuster(Map<String, Schema> scanned, List<Class<?>> classes) {
        this.scanned = scanned;
        classes.stream()
                .filter(type -> type.isRecord() && scanned.containsKey(name(type)))
                .forEach(type -> {
                    if (records.put(name(type), type) != null) {
                        throw new IllegalStateException("two records of the REST interface are called " + name(type));
                    }
                });
    }

    /** By name. Enums and JSON values are written where they are used, because names like Kind and State repeat. */
    Map<String, Schema> completed() {
        Map<String, Schema> all = new TreeMap<>();
        records.forEach((name, type) -> all.put(name, complete(Objects.requireNonNull(scanned.get(name)), type)));
        return all;
    }

    private Schema complete(Schema schema, Class<?> type) {
        Map<String, Schema> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = JsonFieldNames.of(component);
            boolean optional = component.getType() == Optional.class;
            boolean nillable = component.getAccessor().isAnnotationPresent(JsonbNillable.class);
            Schema property = Objects.requireNonNull(schema.getProperties().get(name), type + " " + name);
            retype(property, optional ? argument(component.getGenericType(), 0) : component.getGenericType());
            namedEnum(component)
                    .ifPresent(values -> retype(property.getItems() == null ? property : property.getItems(), values));
            if (nillable) {
                property.addType(SchemaType.NULL);
            }
            if (!optional || nillable) {
                required.add(name);
            }
            if (property.getDescription() == null) {
                sharedDescription(component).ifPresent(property::setDescription);
            }
            properties.put(name, property);
        }
        return schema.properties(properties).required(required.isEmpty() ? null : required);
    }

    private void retype(Schema property, Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        property.setAnyOf(null);
        property.removeType(SchemaType.NULL);
        if (raw.isEnum()) {
            property.ref(null).type(List.of(SchemaType.STRING));
            property.setEnumeration(Stream.of(raw.getEnumConstants())
                    .<Object>map(one -> ((Enum<?>) one).name())
                    .toList());
        } else if (raw == SecretText.class) {
            property.ref(null).type(List.of(SchemaType.STRING));
        } else if (raw.isRecord()) {
            if (!raw.equals(records.get(name(raw)))) {
                throw new IllegalStateException(raw + " is used in a body, but is not a record of the REST interface");
            }
            property.type(null).ref(REFERENCE + name(raw));
        } else if (JsonValue.class.isAssignableFrom(raw)) {
            retypeJson(property, raw);
        } else if (raw == List.class) {
            retype(property.getItems(), argument(type, 0));
        } else if (raw == Map.class) {
            retype(property.getAdditionalPropertiesSchema(), argument(type, 1));
        }
    }

    /** A type that an annotation gives to a JsonValue stays. */
    private static void retypeJson(Schema property, Class<?> type) {
        boolean scannedAsBean =
                property.getRef() != null || List.of(SchemaType.OBJECT).equals(property.getType());
        property.ref(null).properties(null).additionalPropertiesSchema(null);
        if (type == JsonObject.class) {
            property.type(List.of(SchemaType.OBJECT))
                    .additionalPropertiesSchema(OASFactory.createSchema().booleanSchema(true));
        } else if (type == JsonArray.class) {
            property.type(List.of(SchemaType.ARRAY)).items(OASFactory.createSchema());
        } else if (scannedAsBean) {
            property.setType(null);
        }
    }

    /** A text that the resource reads as an enum by itself names that enum in its annotation. */
    private static Optional<Class<?>> namedEnum(RecordComponent component) {
        return Optional.ofNullable(component.getAccessor().getAnnotation(ANNOTATION))
                .<Class<?>>map(annotation -> annotation.implementation())
                .filter(Class::isEnum);
    }

    /** That of an interface like {@code PlaceFields}, which several records implement. */
    private static Optional<String> sharedDescription(RecordComponent component) {
        return Stream.of(component.getDeclaringRecord().getInterfaces())
                .flatMap(shared -> Stream.of(shared.getMethods()))
                .filter(method ->
                        method.getName().equals(component.getName()) && method.isAnnotationPresent(ANNOTATION))
                .map(method -> method.getAnnotation(ANNOTATION).description())
                .findFirst();
    }

    private static String name(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(ANNOTATION))
                .map(annotation -> annotation.name())
                .filter(name -> !name.isEmpty())
                .orElse(type.getSimpleName());
    }

    private static Type argument(Type generic, int index) {
        return ((ParameterizedType) generic).getActualTypeArguments()[index];
    }
}
