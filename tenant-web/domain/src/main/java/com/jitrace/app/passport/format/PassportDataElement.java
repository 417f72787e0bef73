package com.jitrace.app.passport.format;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportFieldDefinition;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A node of a passport's content, which writes itself in both forms of EN 18223. */
sealed interface PassportDataElement {
    JsonValue compressed();

    JsonObject full(String id);

    private static JsonObjectBuilder head(String id, String type) {
        return JsonFactory.object().add("elementId", id).add("objectType", type);
    }

    record Single(PassportFieldDefinition.DataType type, String text) implements PassportDataElement {
        @Override
        public JsonValue compressed() {
            return switch (type) {
                case INTEGER, DECIMAL ->
                    JsonFactory.array().add(new BigDecimal(text)).build().getFirst();
                case BOOLEAN -> text.equals("yes") ? JsonValue.TRUE : JsonValue.FALSE;
                case STRING, DATE -> JsonFactory.array().add(text).build().getFirst();
            };
        }

        @Override
        public JsonObject full(String id) {
            return head(id, "SingleValuedDataElement")
                    .add("valueDataType", "xsd:" + type.name().toLowerCase(Locale.ROOT))
                    .add("value", compressed())
                    .build();
        }
    }

    record Multiple(List<PassportDataElement> values) implements PassportDataElement {
        @Override
        public JsonValue compressed() {
            return JsonFactory.array(
                            values.stream().map(PassportDataElement::compressed).toList())
                    .build();
        }

        @Override
        public JsonObject full(String id) {
            return head(id, "MultiValuedDataElement")
                    .add(
                            "value",
                            JsonFactory.array(values.stream()
                                    .map(one -> one instanceof Members members ? members.elements() : one.compressed())
                                    .toList()))
                    .build();
        }
    }

    record Members(Map<String, PassportDataElement> byId) implements PassportDataElement {
        static Members of(Passport passport) {
            Members root = new Members(new LinkedHashMap<>());
            for (Passport.FieldValue one : passport.values()) {
                PassportFieldDefinition field = one.field();
                String[] around = field.path().split("\\[]\\.?", -1);
                root.put(
                        around[0],
                        around.length == 1
                                ? new Single(field.type(), one.value())
                                : new Multiple(field.elements(one.value()).stream()
                                        .map(text -> at(around[1], new Single(field.type(), text)))
                                        .toList()));
                field.unit()
                        .filter(unit -> field.path().endsWith(".value"))
                        .ifPresent(unit -> root.put(
                                field.path().replaceFirst("value$", "unitCode"),
                                new Single(PassportFieldDefinition.DataType.STRING, unit)));
            }
            return root;
        }

        private static PassportDataElement at(String path, PassportDataElement element) {
            if (path.isEmpty()) {
                return element;
            }
            Members around = new Members(new LinkedHashMap<>());
            around.put(path, element);
            return around;
        }

        private void put(String path, PassportDataElement element) {
            String[] names = path.split("\\.", 2);
            if (names.length > 1 && byId.get(names[0]) instanceof Members inner) {
                inner.put(names[1], element);
            } else {
                byId.putIfAbsent(names[0], names.length > 1 ? at(names[1], element) : element);
            }
        }

        Optional<JsonObject> find(String path) {
            String[] names = path.split("\\.", 2);
            if (names.length == 1) {
                return Optional.ofNullable(byId.get(path)).map(element -> element.full(path));
            }
            return byId.get(names[0]) instanceof Members inner ? inner.find(names[1]) : Optional.empty();
        }

        JsonArray elements() {
            return JsonFactory.array(byId.entrySet().stream()
                            .map(one -> one.getValue().full(one.getKey()))
                            .toList())
                    .build();
        }

        @Override
        public JsonObject compressed() {
            JsonObjectBuilder json = JsonFactory.object();
            byId.forEach((id, element) -> json.add(id, element.compressed()));
            return json.build();
        }

        @Override
        public JsonObject full(String id) {
            return head(id, "DataElementCollection").add("elements", elements()).build();
        }
    }
}
