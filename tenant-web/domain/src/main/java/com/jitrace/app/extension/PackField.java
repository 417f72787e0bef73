package com.jitrace.app.extension;

import com.jitrace.app.measurement.MeasuredReading;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.MeasuredValue;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.FieldDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * One attribute of a pack, with its words.
 *
 * @param step the id of the step whose limits apply, because steps can share a field; or ""
 */
public record PackField(PackDescription pack, ProductAttribute attribute, String step) {
    public PackField(PackDescription pack, ProductAttribute attribute) {
        this(pack, attribute, "");
    }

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
        String text = typed.strip();
        if (type() != PackFieldType.NUMBER) {
            return AttributeValueNormaliser.canonical(pack, attribute, text);
        }
        return switch (read(MeasuredText.of(text), DecimalMark.NO_FILE)) {
            case MeasuredReading.Read read -> stored(text, read.value());
            case MeasuredReading.NoValue none -> measured().isPresent() ? "" : text;
            case MeasuredReading.Unreadable error -> text;
        };
    }

    /** Reads a value of a number. */
    public MeasuredReading read(MeasuredText written, DecimalMark decimalMark) {
        return PackNumberReader.read(attribute, measured(), written, decimalMark);
    }

    /** The canonical text of a value that was read. It keeps the zeros at its end only if it was typed in that form. */
    public String stored(String typed, MeasuredValue value) {
        return value.written().equals(typed) && check(typed).isEmpty()
                ? typed
                : new MeasuredValue(value.relation(), value.number().stripTrailingZeros()).written();
    }

    /** Why a typed number cannot be read, where that says more than its {@link #problems}. */
    Optional<BilingualText> unreadable(String typed) {
        return type() == PackFieldType.NUMBER
                        && read(MeasuredText.of(typed), DecimalMark.NO_FILE) instanceof MeasuredReading.Unreadable error
                        && (measured().isPresent() || error.cause().isAboutUnit())
                ? Optional.of(BilingualText.by(language ->
                        label(language.locale()) + ": " + error.why().in(Texts.in(language))))
                : Optional.empty();
    }

    /** "" if it has none. */
    public String unit() {
        return attribute.unit().map(Unit::symbol).orElse("");
    }

    /** Whether a step without its value is not passed. */
    public boolean hasLimit() {
        return measured().filter(FieldDefinition::hasLimit).isPresent();
    }

    private Optional<FieldDefinition> measured() {
        return Optional.ofNullable(
                pack.measuredFields().getOrDefault(step, Map.of()).get(attribute.id()));
    }

    /** A number of a brand's own step may also be a bound, or "not detected". The code of an installed pack could not compute with those. */
    List<Problem> check(String value) {
        return MeasuredValue.parse(value)
                .filter(read -> !read.isExact()
                        && pack.measuredFields().values().stream()
                                .anyMatch(fields -> fields.containsKey(attribute.id())))
                .map(read -> read.equals(MeasuredValue.NOT_DETECTED)
                        ? List.<Problem>of()
                        : attribute.check(read.number().toPlainString()))
                .orElseGet(() -> attribute.check(value));
    }

    /** With its unit. A value that this version of the pack would not take is shown as it is stored. */
    public String format(String value, Locale language) {
        return !value.isEmpty() && check(value).isEmpty() ? pack.texts(language).format(attribute, value) : value;
    }

    public List<Problem> problems(String value) {
        return check(value).stream()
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
