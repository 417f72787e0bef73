package com.jitrace.app.web.rest.part;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.Measured;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationDocument;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Specifications and measured values as JSON; decimals are strings, so that they stay exact. */
final class PartJson {
    private PartJson() {}

    static Tracing tracing(JsonObject request) {
        return Tracing.named(Requests.text(request, "tracing"))
                .orElseThrow(() -> Requests.refuse("TRACING", "\"tracing\" is PIECE, LOT or NONE."));
    }

    static Specification specification(JsonObject request) {
        try {
            return new Specification(
                    objects(request, "characteristics").stream()
                            .map(PartJson::characteristic)
                            .toList(),
                    objects(request, "attachments").stream()
                            .map(PartJson::attachment)
                            .toList());
        } catch (IllegalArgumentException misformed) {
            throw Requests.refuse("SPECIFICATION", String.valueOf(misformed.getMessage()));
        }
    }

    private static Characteristic characteristic(JsonObject json) {
        Optional<String> nominal = Requests.optionalText(json, "nominal");
        NominalValue target = nominal.isPresent()
                ? new NominalValue.Number(decimal(nominal.get()), limit(json, "lower"), limit(json, "upper"))
                : new NominalValue.Words(Requests.optionalText(json, "words").orElse(""));
        return new Characteristic(
                Requests.text(json, "name"),
                Requests.optionalText(json, "unit").orElse(""),
                target,
                json.getBoolean("required", true),
                json.getBoolean("confidential", false));
    }

    private static Optional<BigDecimal> limit(JsonObject json, String field) {
        return Requests.optionalText(json, field).map(PartJson::decimal);
    }

    private static BigDecimal decimal(String text) {
        return NominalValue.Number.decimal(text)
                .orElseThrow(() -> Requests.refuse(
                        "DECIMAL", "A decimal is written like -0.05, with up to 15 digits on each side: " + text));
    }

    private static SpecificationDocument attachment(JsonObject json) {
        return new SpecificationDocument(
                SpecificationDocument.Kind.named(Requests.text(json, "kind"))
                        .orElseThrow(() -> Requests.refuse("KIND", "\"kind\" is DOCUMENT or DRAWING.")),
                Requests.text(json, "title"),
                Requests.text(json, "sha256"));
    }

    /** {@code "values":[{"name":"length","value":"10.05","unit":"mm"}]}. */
    static Measured measured(JsonObject request) {
        Map<String, Measured.Value> values = new LinkedHashMap<>();
        try {
            for (JsonObject row : objects(request, "values")) {
                Measured.Value value = new Measured.Value(
                        Requests.text(row, "value"),
                        Requests.optionalText(row, "unit").orElse(""));
                if (values.put(Requests.text(row, "name"), value) != null) {
                    throw Requests.refuse("VALUES", "A value is given twice: " + Requests.text(row, "name"));
                }
            }
            return new Measured(values);
        } catch (IllegalArgumentException misformed) {
            throw Requests.refuse("VALUES", String.valueOf(misformed.getMessage()));
        }
    }

    private static List<JsonObject> objects(JsonObject request, String field) {
        JsonValue given = request.get(field);
        if (given == null) {
            return List.of();
        }
        if (!(given instanceof JsonArray array) || !array.stream().allMatch(one -> one instanceof JsonObject)) {
            throw Requests.refuse("FIELD_FORM", "The field \"" + field + "\" must be a list of objects.");
        }
        return array.getValuesAs(JsonObject.class);
    }

    static JsonObjectBuilder json(Specification specification) {
        JsonArrayBuilder characteristics = JsonFactory.array();
        specification.characteristics().forEach(one -> characteristics.add(json(one)));
        JsonArrayBuilder attachments = JsonFactory.array();
        specification
                .attachments()
                .forEach(one -> attachments.add(JsonFactory.object()
                        .add("kind", one.kind().name())
                        .add("title", one.title())
                        .add("sha256", one.sha256())));
        return JsonFactory.object()
                .add("hash", specification.hash())
                .add("characteristics", characteristics)
                .add("attachments", attachments);
    }

    private static JsonObjectBuilder json(Characteristic one) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("name", one.name())
                .add("required", one.required())
                .add("confidential", one.confidential());
        if (one.target() instanceof NominalValue.Number number) {
            json.add("nominal", number.nominal().toPlainString()).add("unit", one.unit());
            number.lower().ifPresent(value -> json.add("lower", value.toPlainString()));
            number.upper().ifPresent(value -> json.add("upper", value.toPlainString()));
        } else {
            json.add("words", ((NominalValue.Words) one.target()).expected());
        }
        return json;
    }
}
