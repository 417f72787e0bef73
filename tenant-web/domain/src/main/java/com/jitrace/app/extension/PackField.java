package com.jitrace.app.extension;

import com.jitrace.app.table.ImportField;
import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.FieldDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** One attribute of a pack, with its words. */
public record PackField(PackDescription pack, ProductAttribute attribute) {
    /** {@code pack.attribute} */
    public String name() {
        return pack.qualified(attribute.id());
    }

    public String label(Locale language) {
        return pack.texts(language).label(attribute);
    }

    public Optional<String> help(Locale language) {
        return pack.texts(language).help(attribute);
    }

    public PackFieldType type() {
        return switch (attribute.type()) {
            case ValueType.Text text -> PackFieldType.TEXT;
            case ValueType.WholeNumber number -> PackFieldType.NUMBER;
            case ValueType.Decimal number -> PackFieldType.NUMBER;
            case ValueType.Day day -> PackFieldType.DAY;
            case ValueType.YesNo truth -> PackFieldType.YES_NO;
            case ValueType.Choice choice -> PackFieldType.CHOICE;
        };
    }

    /** Whether its value is the SHA-256 of a file. */
    public boolean isFile() {
        return attribute.type().equals(FieldDefinition.FILE_HASH);
    }

    /** The ids that the value can be; empty when it is typed. */
    public List<String> choices() {
        return AttributeValueNormaliser.choices(attribute);
    }

    /** The canonical text of a value as people write it; the text itself if it has not exactly one meaning. */
    public String canonical(String typed) {
        return AttributeValueNormaliser.canonical(pack, attribute, typed.strip());
    }

    /** With its unit. A value that this version of the pack would not take is shown as it is stored. */
    public String format(String value, Locale language) {
        return !value.isEmpty() && attribute.check(value).isEmpty()
                ? pack.texts(language).format(attribute, value)
                : value;
    }

    public List<Problem> problems(String value) {
        return attribute.check(value).stream()
                .map(problem -> new Problem(name(), problem.code(), problem.arguments()))
                .toList();
    }

    /** What to do about a problem of its value. */
    public String advice(Problem problem, Locale language) {
        return pack.texts(language).problem(problem)
                + (problem.code().equals(Problem.NOT_A_CHOICE) ? " (" + String.join(", ", choices()) + ")" : "");
    }

    /** The same, after the field's label. */
    public BilingualText fault(Problem problem) {
        if (isFile()) {
            return BilingualText.of("packs.file-missing", BilingualText.by(language -> label(language.locale())));
        }
        return BilingualText.by(language -> label(language.locale()) + ": " + advice(problem, language.locale()));
    }

    /** Only the name is a header for it, because labels such as "Kind" occur in several packs and in other programs' exports. */
    public ImportField asColumn() {
        return ImportField.of(
                name(), BilingualText.by(language -> label(language.locale())), List.of(ImportField.spelled(name())));
    }
}
