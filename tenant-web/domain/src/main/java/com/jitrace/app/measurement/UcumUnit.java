package com.jitrace.app.measurement;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.fhir.ucum.Decimal;
import org.fhir.ucum.DefinedUnit;
import org.fhir.ucum.Pair;
import org.fhir.ucum.Prefix;
import org.fhir.ucum.UcumEssenceService;
import org.fhir.ucum.UcumException;

/**
 * A unit as the UCUM library defines it: a value in base units is {@code (value + offset) × size}.
 *
 * @param kind the base units; only units of one kind can be converted into each other
 */
record UcumUnit(String kind, BigDecimal size, BigDecimal offset) {
    private static final int DIGITS = 40;

    /** The library converts no scale whose zero is elsewhere, so these are given as their absolute scale and its offset. */
    private static final Map<String, Map.Entry<String, BigDecimal>> TEMPERATURES = Map.of(
            "Cel", Map.entry("K", new BigDecimal("273.15")),
            "[degF]", Map.entry("5.K/9", new BigDecimal("459.67")));

    /** Up to four units with small exponents. It leaves out annotations, which the library ignores, and so would take Shore A for Shore D. */
    private static final Pattern PLAIN_PRODUCT =
            Pattern.compile("(?:500\\.|/)?(?:[A-Za-z_%\\[\\]]{1,12}(?:-?[1-4])?(?:[./](?!$)|$)){1,4}");

    /** Levels and other scales that are no multiple of a unit; the library would treat them as one. */
    private static final Pattern NOT_PROPORTIONAL =
            Pattern.compile("(^|[./])[dc]?(B|Np)\\b|\\[(?!(in_i|ft_i|lb_av|oz_av|lbf_av|psi|Hg|pp[a-z]+)])");

    /** Of the units without a dimension, only shares by mass are converted: mL/L is not mg/g. */
    private static final Pattern SHARE = Pattern.compile("%|\\[pp[a-z]+]|[kmun]?g/([km]?g|t)");

    private static final UcumEssenceService UCUM = load();

    /** Empty for a unit that UCUM does not know, or that cannot be converted. */
    static Optional<UcumUnit> of(String code) {
        Map.Entry<String, BigDecimal> temperature = TEMPERATURES.get(code);
        if (temperature != null) {
            return canonical(temperature.getKey(), temperature.getValue());
        }
        return PLAIN_PRODUCT.matcher(code).matches()
                        && !NOT_PROPORTIONAL.matcher(code).find()
                ? canonical(code, BigDecimal.ZERO)
                        .filter(unit ->
                                !unit.kind.isEmpty() || SHARE.matcher(code).matches())
                : Optional.empty();
    }

    /** With more digits than any measurement has, of which the last are not exact. */
    BigDecimal convert(BigDecimal value, UcumUnit wanted) {
        return value.add(offset)
                .multiply(size)
                .divide(wanted.size, MathContext.DECIMAL128)
                .subtract(wanted.offset);
    }

    private static Optional<UcumUnit> canonical(String code, BigDecimal offset) {
        try {
            Pair one = UCUM.getCanonicalForm(new Pair(new Decimal("1", DIGITS), code));
            return Optional.of(
                    new UcumUnit(one.getCode(), new BigDecimal(one.getValue().asDecimal()), offset));
        } catch (UcumException unknown) {
            return Optional.empty(); // the reader names the unit in its refusal
        }
    }

    /** The library rounds to the digits that a definition is written with, although an inch is exactly 2.54 cm. */
    private static UcumEssenceService load() {
        try (InputStream definitions = UcumEssenceService.class.getResourceAsStream("/ucum-essence.xml")) {
            UcumEssenceService service = new UcumEssenceService(definitions);
            for (DefinedUnit unit : service.getModel().getDefinedUnits()) {
                if (unit.getValue().getValue() != null) {
                    unit.getValue()
                            .setValue(new Decimal(unit.getValue().getValue().asDecimal(), DIGITS));
                }
            }
            for (Prefix prefix : service.getModel().getPrefixes()) {
                prefix.setValue(new Decimal(prefix.getValue().asDecimal(), DIGITS));
            }
            return service;
        } catch (IOException | UcumException e) {
            throw new IllegalStateException("the UCUM library cannot read its own definitions", e);
        }
    }
}
