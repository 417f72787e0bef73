package com.jitrace.spi.packfile;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the JSON that {@link PackFileReader} reads, with one line for each field, file kind, step and rule. */
public final class PackFileWriter {
    private PackFileWriter() {}

    public static String write(PackFile file) {
        JsonObject json = new JsonMembers()
                .number("format", PackFile.FORMAT, 0)
                .localized("name", file.name())
                .list("fields", file.fields(), FieldJson::write)
                .list("files", file.files(), PackFileWriter::fileKind)
                .list("steps", file.steps(), PackFileWriter::step)
                .list("rules", file.rules(), PackFileWriter::rule)
                .texts("page", file.page())
                .build();
        return json.entrySet().stream()
                .map(member -> JsonMembers.of(member.getKey()) + ":" + lines(member.getValue()))
                .collect(Collectors.joining(",\n", "{", "}\n"));
    }

    private static String lines(JsonValue value) {
        return value instanceof JsonArray array
                ? array.stream().map(JsonValue::toString).collect(Collectors.joining(",\n ", "[\n ", "]"))
                : value.toString();
    }

    private static JsonValue fileKind(FileKind kind) {
        return new JsonMembers()
                .text("id", kind.id())
                .localized("label", kind.label())
                .flag("closed", kind.closed())
                .flag("certificate", kind.certificate())
                .flag("bySuppliers", kind.bySuppliers())
                .build();
    }

    private static JsonValue step(StepDefinition step) {
        return new JsonMembers()
                .text("id", step.id())
                .localized("label", step.label())
                .flag("afterSale", step.afterSale())
                .texts("endedBy", step.endedBy())
                .flag("closed", step.closed())
                .list("fields", step.fields(), FieldJson::write)
                .build();
    }

    private static JsonValue rule(RuleDefinition rule) {
        return new JsonMembers()
                .text("id", rule.id())
                .texts("at", rule.at())
                .list("when", rule.when(), PackFileWriter::condition)
                .list("require", rule.require(), PackFileWriter::condition)
                .text("effect", rule.effect().name().toLowerCase(Locale.ROOT))
                .localized("text", rule.text())
                .texts("arguments", rule.arguments())
                .build();
    }

    private static JsonValue condition(Condition row) {
        Stream<JsonValue> start = Stream.of(
                JsonMembers.of(row.fact()), JsonMembers.of(row.operator().id()));
        return JsonMembers.array(
                row.operand().equals(Operand.NONE)
                        ? start
                        : Stream.concat(start, Stream.of(JsonMembers.of(row.operand()))));
    }
}
