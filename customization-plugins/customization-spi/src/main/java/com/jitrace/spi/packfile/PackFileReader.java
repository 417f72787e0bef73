package com.jitrace.spi.packfile;

import com.jitrace.spi.Finding;
import jakarta.json.JsonArray;
import jakarta.json.JsonConfig;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the JSON of a pack file. It checks only the form; {@link PackFileValidator} checks the meaning. */
public final class PackFileReader {
    private static final JsonProvider JSON = JsonProvider.provider();

    /** Of a key that is written twice, one value would be lost unseen. */
    private static final JsonReaderFactory READERS =
            JSON.createReaderFactory(Map.of(JsonConfig.KEY_STRATEGY, JsonConfig.KeyStrategy.NONE));

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    public sealed interface Result {}

    public record Read(PackFile file) implements Result {}

    public record NotRead(PackFileFault fault) implements Result {}

    private PackFileReader() {}

    public static Result read(String json) {
        JsonValue document;
        String text = json.startsWith(BYTE_ORDER_MARK) ? json.substring(1) : json;
        try (JsonReader reader = READERS.createReader(new StringReader(text));
                JsonParser parser = JSON.createParser(new StringReader(text))) {
            document = reader.readValue();
            // the reader ignores what follows the first value, such as the rules after a bracket too many
            while (parser.hasNext()) {
                parser.next();
            }
        } catch (JsonParsingException e) {
            return notJson(e.getLocation().getLineNumber(), e.getLocation().getColumnNumber());
        } catch (RuntimeException e) {
            // the parser refuses deep nesting and endless numbers without a place or a type of exception
            return notJson(1, 1);
        }
        try {
            return new Read(file(new JsonPlace("", document)));
        } catch (JsonPlace.Unreadable e) {
            return new NotRead(e.fault);
        }
    }

    /** For a file that was checked before, such as a stored one or a jar's own. */
    public static PackFile readTrusted(String json) {
        return switch (read(json)) {
            case Read read -> read.file();
            case NotRead refused -> throw new IllegalArgumentException("no pack file: " + refused.fault());
        };
    }

    private static NotRead notJson(long line, long column) {
        return new NotRead(PackFileFault.of("", PackFileFault.Cause.NOT_JSON, Math.max(1, line), Math.max(1, column)));
    }

    private static PackFile file(JsonPlace file) {
        String format = file.get("format").scalar();
        if (!format.equals(String.valueOf(PackFile.FORMAT))) {
            throw file.fault(PackFileFault.Cause.OTHER_FORMAT, format, PackFile.FORMAT);
        }
        file.allowOnly("format", "name", "fields", "files", "steps", "rules", "page");
        return new PackFile(
                file.localizedText("name"),
                file.list("fields", FieldJson::readWithTarget),
                file.list("files", PackFileReader::fileKind),
                file.list("steps", PackFileReader::step),
                file.list("rules", PackFileReader::rule),
                file.list("page", JsonPlace::text));
    }

    private static FileKind fileKind(JsonPlace kind) {
        kind.allowOnly("id", "label", "closed", "certificate", "bySuppliers");
        return new FileKind(
                kind.get("id").text(),
                kind.localizedText("label"),
                kind.flag("closed"),
                kind.flag("certificate"),
                kind.flag("bySuppliers"));
    }

    private static StepDefinition step(JsonPlace step) {
        step.allowOnly("id", "label", "afterSale", "endedBy", "fields", "closed");
        return new StepDefinition(
                step.get("id").text(),
                step.localizedText("label"),
                step.flag("afterSale"),
                step.list("endedBy", JsonPlace::text),
                step.list("fields", FieldJson::readOfStep),
                step.flag("closed"));
    }

    private static RuleDefinition rule(JsonPlace rule) {
        rule.allowOnly("id", "at", "when", "require", "effect", "text", "arguments");
        JsonPlace effect = rule.get("effect");
        return new RuleDefinition(
                rule.get("id").text(),
                rule.list("at", JsonPlace::text),
                rule.list("when", PackFileReader::condition),
                rule.list("require", PackFileReader::condition),
                Stream.of(Finding.Severity.values())
                        .filter(one -> one.name().equalsIgnoreCase(effect.text()))
                        .findFirst()
                        .orElseThrow(() -> effect.expected("stop, warn, note")),
                rule.localizedText("text"),
                rule.list("arguments", JsonPlace::text));
    }

    private static Condition condition(JsonPlace row) {
        List<JsonPlace> parts = row.elements();
        if (parts.size() < 2 || parts.size() > 3) {
            throw row.expected("[fact, operator, value]");
        }
        return new Condition(
                parts.getFirst().text(),
                Operator.of(parts.get(1).text())
                        .orElseThrow(() -> row.expected("set, empty, is, is-not, below, above, at-least, at-most")),
                parts.size() == 2 ? Operand.NONE : operand(parts.get(2)));
    }

    static Operand operand(JsonPlace operand) {
        if (operand.value() instanceof JsonObject) {
            operand.allowOnly("fact");
            return new Operand.OfFact(operand.get("fact").text());
        }
        return operand.value() instanceof JsonArray
                ? new Operand.Constants(
                        operand.elements().stream().map(JsonPlace::scalar).toList())
                : Operand.of(operand.scalar());
    }
}
