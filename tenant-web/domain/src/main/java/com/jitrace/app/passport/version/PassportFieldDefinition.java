package com.jitrace.app.passport.version;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportField.Access;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All that is needed to show a field when its pack is gone. */
public record PassportFieldDefinition(CanonicalJson json) {
    /** Named as in XML Schema. */
    public enum DataType {
        STRING,
        INTEGER,
        DECIMAL,
        BOOLEAN,
        DATE
    }

    static PassportFieldDefinition of(DeclaredPassport declared, PassportType.Chapter chapter, PassportField field) {
        PackField worded = declared.worded(field);
        CanonicalJson choices = CanonicalJson.EMPTY;
        for (String choice : worded.choices()) {
            choices = choices.with(
                    choice, written(BilingualText.by(language -> worded.format(choice, language.locale()))));
        }
        DataType type = switch (field.attribute().type()) {
            case ValueType.WholeNumber whole -> DataType.INTEGER;
            case ValueType.Decimal decimal -> DataType.DECIMAL;
            case ValueType.YesNo yesNo -> DataType.BOOLEAN;
            case ValueType.Day day -> DataType.DATE;
            case ValueType.Text text -> DataType.STRING;
            case ValueType.Choice choice -> DataType.STRING;
        };
        return new PassportFieldDefinition(CanonicalJson.EMPTY
                .with("id", field.id())
                .with("access", field.access().name())
                .with("path", field.path())
                .with("basis", field.basis())
                .with("type", type.name())
                .with("label", written(declared.words(field.attribute().labelKey())))
                .with("chapter", written(declared.words(chapter.titleKey())))
                .with("choices", choices)
                .withText("unit", field.attribute().unit().map(unit -> unit.code()))
                .withText("symbol", field.attribute().unit().map(unit -> unit.symbol())));
    }

    static CanonicalJson written(BilingualText words) {
        return CanonicalJson.EMPTY
                .with(Language.ENGLISH.tag(), words.english())
                .with(Language.CHINESE.tag(), words.chinese());
    }

    /** English for a language that was not written. */
    static String read(CanonicalJson written, Language language) {
        return written.text(
                Language.named(language.tag()).orElse(Language.ENGLISH).tag());
    }

    static CanonicalJson child(CanonicalJson parent, String name) {
        return (CanonicalJson) parent.get(name).orElseThrow();
    }

    public String id() {
        return json.text("id");
    }

    public Access access() {
        return Access.valueOf(json.text("access"));
    }

    /** As in {@link PassportField#path()}. */
    public String path() {
        return json.text("path");
    }

    public String basis() {
        return json.text("basis");
    }

    public DataType type() {
        return DataType.valueOf(json.text("type"));
    }

    /** The code of UN/ECE Recommendation 20. */
    public Optional<String> unit() {
        return json.optionalText("unit");
    }

    public String label(Language language) {
        return read(child(json, "label"), language);
    }

    public String chapter(Language language) {
        return read(child(json, "chapter"), language);
    }

    /** The elements of a list, or else the value alone. */
    public List<String> elements(String value) {
        return path().contains("[]")
                ? Stream.of(value.split("[;；]", -1))
                        .map(String::strip)
                        .filter(one -> !one.isEmpty())
                        .toList()
                : List.of(value);
    }

    public boolean isChoice(String value) {
        return child(json, "choices").get(value).isPresent();
    }

    /** With its unit, or as the label of its choice. */
    public String shown(String value, Language language) {
        CanonicalJson choices = child(json, "choices");
        return isChoice(value)
                ? read(child(choices, value), language)
                : value
                        + json.optionalText("symbol")
                                .map(symbol -> "\u00a0" + symbol)
                                .orElse("");
    }
}
