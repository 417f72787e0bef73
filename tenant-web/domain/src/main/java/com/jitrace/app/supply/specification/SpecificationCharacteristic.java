package com.jitrace.app.supply.specification;

import com.jitrace.app.measurement.UnitSpellings;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One property to be measured on a part.
 *
 * @param name up to 80 characters, unique in its specification
 * @param unit UCUM, case-sensitive ("mm", "Cel", "N.m"), "" for words and "1" for plain numbers; measured values are converted into it
 * @param required whether a record without it deviates
 * @param confidential whether the measured value is sealed, so that only the manufacturer and the organisation that measured it can read it
 */
public record SpecificationCharacteristic(
        String name, String unit, NominalValue target, boolean required, boolean confidential) {
    public static final int NAME_CHARACTERS_MAX = 80;
    private static final Pattern UNIT = Pattern.compile("[!-~]{1,40}");

    public SpecificationCharacteristic {
        if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX || !name.equals(name.strip())) {
            throw new IllegalArgumentException(
                    "a characteristic's name has 1 to " + NAME_CHARACTERS_MAX + " characters: " + name);
        }
        if (target instanceof NominalValue.Number ? !isUnit(unit) : !unit.isEmpty()) {
            throw new IllegalArgumentException("a number has a unit (UCUM), words have none: " + name + " " + unit);
        }
    }

    /** Whether a text has the form of a UCUM unit; it need not be an existing one. */
    public static boolean isUnit(String text) {
        return UNIT.matcher(text).matches();
    }

    /** A unit, or a value that ends with one, as drawings write it, where few people know the UCUM code. */
    public static String asDrawn(String text) {
        return UnitSpellings.drawn(text);
    }

    CanonicalJson json() {
        CanonicalJson json = CanonicalJson.EMPTY
                .with("confidential", confidential ? 1 : 0)
                .with("name", name)
                .with("required", required ? 1 : 0);
        if (target instanceof NominalValue.Number number) {
            return json.with("nominal", Decimal.written(number.nominal()))
                    .with("unit", unit)
                    .withText("lower", number.lower().map(Decimal::written))
                    .withText("upper", number.upper().map(Decimal::written));
        }
        return json.with("words", ((NominalValue.Words) target).expected());
    }

    static SpecificationCharacteristic parse(CanonicalJson json) {
        Optional<String> nominal = json.optionalText("nominal");
        NominalValue target = nominal.isPresent()
                ? new NominalValue.Number(
                        Decimal.read(nominal.get()).orElseThrow(),
                        json.optionalText("lower")
                                .map(text -> Decimal.read(text).orElseThrow()),
                        json.optionalText("upper")
                                .map(text -> Decimal.read(text).orElseThrow()))
                : new NominalValue.Words(json.text("words"));
        return new SpecificationCharacteristic(
                json.text("name"),
                json.optionalText("unit").orElse(""),
                target,
                json.whole("required") == 1,
                json.whole("confidential") == 1);
    }
}
