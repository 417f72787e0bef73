package com.jitrace.spi.packfile;

import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Reads and writes the fields of a pack file. */
final class FieldJson {
    private static final String TYPES = "text, number, whole-number, day, yes-no, choice, file";

    private FieldJson() {}

    static FieldDefinition readWithTarget(JsonPlace field) {
        JsonPlace of = field.get("of");
        return read(
                field,
                switch (of.text()) {
                    case "product" -> FieldDefinition.Target.PRODUCT;
                    case "lot" -> FieldDefinition.Target.LOT;
                    case "setting" -> FieldDefinition.Target.SETTING;
                    default -> throw of.expected("product, lot");
                });
    }

    static FieldDefinition readOfStep(JsonPlace field) {
        if (field.find("of").isPresent()) {
            throw field.fault(PackFileFault.Cause.UNKNOWN_KEY, "of");
        }
        return read(field, FieldDefinition.Target.STEP);
    }

    private static FieldDefinition read(JsonPlace field, FieldDefinition.Target target) {
        field.allowOnly(
                "id",
                "of",
                "type",
                "label",
                "help",
                "unit",
                "unitCode",
                "choices",
                "required",
                "closed",
                "min",
                "max",
                "range",
                "decimals",
                "length",
                "pattern");
        Map<String, LocalizedText> choiceLabels = new HashMap<>();
        for (JsonPlace choice : field.list("choices", Function.identity())) {
            if (choice.value() instanceof JsonObject) {
                choice.allowOnly("value", "label");
                choiceLabels.put(choiceValue(choice), choice.get("label").localizedText());
            }
        }
        try {
            return new FieldDefinition(
                    field.get("id").text(),
                    target,
                    type(field),
                    field.get("type").text().equals("file"),
                    field.localizedText("label"),
                    field.localizedText("help"),
                    field.find("unit")
                            .map(unit -> new Unit(
                                    field.find("unitCode").map(JsonPlace::text).orElse(FieldDefinition.ANY_UNIT),
                                    unit.text())),
                    choiceLabels,
                    field.flag("required"),
                    field.flag("closed"),
                    field.find("min").map(PackFileReader::operand).orElse(Operand.NONE),
                    field.find("max").map(PackFileReader::operand).orElse(Operand.NONE));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw field.expected("unit, range, decimals, length, pattern");
        }
    }

    private static String choiceValue(JsonPlace choice) {
        return choice.value() instanceof JsonObject ? choice.get("value").text() : choice.scalar();
    }

    private static ValueType type(JsonPlace field) {
        JsonPlace type = field.get("type");
        ValueType.Decimal number = FieldDefinition.ANY_NUMBER;
        return switch (type.text()) {
            case "text" ->
                new ValueType.Text(
                        whole(field, "length", FieldDefinition.ANY_TEXT.charsMax()),
                        field.find("pattern").map(JsonPlace::text).orElse(FieldDefinition.ANY_TEXT.pattern()));
            case "number" ->
                ValueType.Decimal.between(
                        bound(field, 0, number.min()),
                        bound(field, 1, number.max()),
                        whole(field, "decimals", number.decimals()));
            case "whole-number" ->
                new ValueType.WholeNumber(
                        Long.parseLong(bound(field, 0, number.min())), Long.parseLong(bound(field, 1, number.max())));
            case "day" ->
                new ValueType.Day(
                        LocalDate.parse(bound(field, 0, FieldDefinition.ANY_DAY.min())),
                        LocalDate.parse(bound(field, 1, FieldDefinition.ANY_DAY.max())));
            case "yes-no" -> new ValueType.YesNo();
            case "choice" -> choice(field);
            case "file" -> FieldDefinition.FILE_HASH;
            default -> throw type.expected(TYPES);
        };
    }

    private static ValueType choice(JsonPlace field) {
        List<String> values = field.list("choices", FieldJson::choiceValue);
        if (values.isEmpty() || values.contains("") || Set.copyOf(values).size() < values.size()) {
            throw field.fault(
                    PackFileFault.Cause.BAD_CHOICES,
                    PackFileValidator.CHOICES_MAX,
                    PackFileValidator.LABEL_CHARACTERS_MAX);
        }
        return new ValueType.Choice(values);
    }

    private static int whole(JsonPlace field, String key, int otherwise) {
        return field.find(key).map(found -> Integer.parseInt(found.scalar())).orElse(otherwise);
    }

    private static String bound(JsonPlace field, int end, Object otherwise) {
        List<String> range = field.list("range", JsonPlace::scalar);
        if (range.isEmpty()) {
            return otherwise.toString();
        } else if (range.size() != 2
                || !(FactType.NUMBER.isValue(range.get(end)) || FactType.DAY.isValue(range.get(end)))) {
            throw field.get("range").expected("[lowest, highest]");
        }
        return range.get(end);
    }

    static JsonValue write(FieldDefinition field) {
        JsonMembers json = new JsonMembers().text("id", field.id());
        if (field.target() != FieldDefinition.Target.STEP) {
            json.text("of", field.target().name().toLowerCase(Locale.ROOT));
        }
        if (field.file()) {
            json.text("type", "file");
        } else {
            writeType(field, json);
        }
        json.localized("label", field.label()).localized("help", field.help());
        field.unit()
                .ifPresent(unit -> json.text("unit", unit.symbol())
                        .text("unitCode", unit.code().equals(FieldDefinition.ANY_UNIT) ? "" : unit.code()));
        return json.flag("required", field.required())
                .flag("closed", field.closed())
                .operand("min", field.min())
                .operand("max", field.max())
                .build();
    }

    /** Leaves out what is the default. */
    private static void writeType(FieldDefinition field, JsonMembers json) {
        switch (field.type()) {
            case ValueType.Text text ->
                json.text("type", "text")
                        .number("length", text.charsMax(), FieldDefinition.ANY_TEXT.charsMax())
                        .text(
                                "pattern",
                                text.pattern().equals(FieldDefinition.ANY_TEXT.pattern()) ? "" : text.pattern());
            case ValueType.Decimal number ->
                json.text("type", "number")
                        .texts(
                                "range",
                                number.min().equals(FieldDefinition.ANY_NUMBER.min())
                                                && number.max().equals(FieldDefinition.ANY_NUMBER.max())
                                        ? List.of()
                                        : List.of(
                                                number.min().toPlainString(),
                                                number.max().toPlainString()))
                        .number("decimals", number.decimals(), FieldDefinition.ANY_NUMBER.decimals());
            case ValueType.WholeNumber number ->
                json.text("type", "whole-number")
                        .texts("range", List.of(String.valueOf(number.min()), String.valueOf(number.max())));
            case ValueType.Day day ->
                json.text("type", "day")
                        .texts(
                                "range",
                                day.equals(FieldDefinition.ANY_DAY)
                                        ? List.of()
                                        : List.of(
                                                day.min().toString(), day.max().toString()));
            case ValueType.YesNo truth -> json.text("type", "yes-no");
            case ValueType.Choice choice ->
                json.text("type", "choice")
                        .list(
                                "choices",
                                choice.ids(),
                                value -> field.choiceLabels().containsKey(value)
                                        ? new JsonMembers()
                                                .text("value", value)
                                                .localized("label", field.choiceLabel(value))
                                                .build()
                                        : JsonMembers.of(value));
        }
    }
}
