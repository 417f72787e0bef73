package com.jitrace.app.extension.editing;

import com.ibm.icu.util.ULocale;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.text.DayParser;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.YesNoParser;
import com.jitrace.spi.Unit;
import com.jitrace.spi.packfile.Fact;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.Operand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what a person types into a row or as a limit. What it cannot read stays as it is, and the check of the file names it. */
public record RuleOperandReader(PackRuleWording wording) {
    static final Pattern SEPARATOR = Pattern.compile("\\s*[,;，；、]\\s*");

    /** A product as a form offers it, with its GTIN after its name. */
    private static final Pattern OFFERED_PRODUCT =
            Pattern.compile("\\G.+? \\((" + RuleProductResolver.DIGITS + ")\\)(?:" + SEPARATOR + "|$)");

    /** The label of another fact that it can be compared with, one value, or several with commas between them. */
    public Operand read(Fact fact, String typed) {
        return other(fact.type(), typed).orElseGet(() -> {
            if (RuleProductResolver.isAboutProduct(fact.name())) {
                return products(fact, typed.strip());
            }
            boolean whole = fact.type() == FactType.NUMBER
                    || fact.type() == FactType.DAY
                    || choice(fact, typed).isPresent();
            return new Operand.Constants((whole ? Stream.of(typed) : SEPARATOR.splitAsStream(typed))
                    .filter(one -> !one.isBlank())
                    .map(one -> value(fact, one.strip()))
                    .distinct()
                    .toList());
        });
    }

    /** A name may contain commas, so the rest stays one text until the draft is saved and the names are looked up. */
    private static Operand products(Fact fact, String typed) {
        List<String> values = new ArrayList<>();
        Matcher offered = OFFERED_PRODUCT.matcher(typed);
        int end = 0;
        while (fact.type() == FactType.GTIN && offered.find()) {
            values.add(offered.group(1));
            end = offered.end();
        }
        if (end < typed.length()) {
            values.add(typed.substring(end));
        }
        return new Operand.Constants(values);
    }

    /** A number, or the label of a number of the product. */
    public Operand limit(String typed, String unit) {
        return typed.isBlank()
                ? Operand.NONE
                : other(FactType.NUMBER, typed).orElseGet(() -> Operand.of(number(typed, unit)));
    }

    private Optional<Operand> other(FactType type, String typed) {
        return wording.facts().all().stream()
                .filter(fact -> type.comparesWith(fact.type())
                        && (isSame(wording.label(fact), typed) || isBareLabel(fact, typed)))
                .findFirst()
                .map(fact -> new Operand.OfFact(fact.name()));
    }

    /** No number or day is spelt like a field, so "Test pressure" is enough for the product's. */
    private static boolean isBareLabel(Fact fact, String typed) {
        return (fact.type() == FactType.NUMBER || fact.type() == FactType.DAY)
                && typed.codePoints().anyMatch(Character::isLetter)
                && fact.field().stream()
                        .flatMap(field -> field.label().byLanguage().values().stream())
                        .anyMatch(label -> isSame(label, typed));
    }

    private String value(Fact fact, String typed) {
        return switch (fact.type()) {
            case NUMBER ->
                number(
                        typed,
                        fact.field()
                                .flatMap(FieldDefinition::unit)
                                .map(Unit::symbol)
                                .orElse(""));
            case DAY ->
                only(
                        DayParser.meanings(typed).stream()
                                .filter(day -> day.first().equals(day.last()))
                                .map(day -> day.first().toString()),
                        typed);
            case YES_NO ->
                YesNoParser.read(typed).map(yes -> yes ? "yes" : "no").orElse(typed);
            case CHOICE -> choice(fact, typed).orElse(typed);
            case COUNTRY -> country(typed);
            case REGION -> Regions.read(typed).orElse(typed);
            case TEXT, GTIN, PRESENCE -> typed;
        };
    }

    /** By its code, also of three letters, or by its name in a language of the console. */
    private static String country(String typed) {
        return Language.CONSOLE.stream()
                .flatMap(language -> Regions.countries(language).stream())
                .filter(one -> isSame(one.code(), typed)
                        || isSame(one.name(), typed)
                        || isSame(ULocale.getISO3Country("_" + one.code()), typed))
                .map(Regions.Choice::code)
                .findFirst()
                .orElse(typed);
    }

    private Optional<String> choice(Fact fact, String typed) {
        return fact.choices().stream()
                .filter(value -> isSame(wording.value(fact, value), typed) || value.equals(typed))
                .findFirst();
    }

    private static String number(String typed, String unit) {
        return typed.matches("-?[0-9]{1,18}(\\.[0-9]{1,9})?")
                ? typed
                : MeasuredValueReader.exactNumber(typed, unit)
                        .map(number -> number.stripTrailingZeros().toPlainString())
                        .orElse(typed);
    }

    private static String only(Stream<String> meanings, String typed) {
        List<String> all = meanings.distinct().toList();
        return all.size() == 1 ? all.getFirst() : typed;
    }

    private static boolean isSame(String one, String other) {
        return one.equalsIgnoreCase(other.strip());
    }
}
