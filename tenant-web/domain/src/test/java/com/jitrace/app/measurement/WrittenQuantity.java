package com.jitrace.app.measurement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * A random value in a random spelling, with what it is in the unit of its field. The factors are its own, and not the library's.
 *
 * @param number as it is written, with the sign of a bound
 * @param sign as it is stored
 */
public record WrittenQuantity(String number, String unit, String sign, double expected) {
    /** For each kind the unit of the field, and then spellings with their size in it and the place of their zero. */
    public static final List<String> KINDS = List.of(
            "bar|bar 1|Bar 1|MPa 10|Mpa 10|兆帕 10|kPa 0.01|mbar 0.001|psi 0.0689475729|kgf/cm² 0.980665",
            "mm|mm 1|MM 1|毫米 1|cm 10|µm 0.001|μm 0.001|in 25.4|m 1000",
            "°C|°C 1|℃ 1|Cel 1|K 1 -273.15|°F 0.5555555556 -17.7777777778",
            "Nm|Nm 1|N·m 1|N.m 1|Ncm 0.01|kgf·m 9.80665|lbf·ft 1.3558179483",
            "rpm|rpm 1|RPM 1|1/min 1|r/min 1|U/min 1|min⁻¹ 1|Hz 60",
            "mΩ|mΩ 1|mOhm 1|毫欧 1|Ω 1000|ohm 1000|µΩ 0.001",
            "Ah|Ah 1|mAh 0.001|A·h 1|毫安时 0.001",
            "V|V 1|v 1|mV 0.001|kV 1000|KV 1000",
            "g|g 1|kg 1000|KG 1000|公斤 1000|斤 500|mg 0.001|lb 453.59237",
            "mg/kg|mg/kg 1|ppm 1|ppb 0.001|µg/kg 0.001|% 10000");

    private static final List<String> SIGNS = List.of("", "", "", "", "", "< <", "＜ <", "> >", "<= ≤", "≥ ≥");

    public static String unitOf(String kind) {
        return kind.substring(0, kind.indexOf('|'));
    }

    /**
     * @param decimals with three, the number can have two meanings
     * @param comma whether it stands before the decimals
     */
    public static WrittenQuantity of(RandomGenerator random, String kind, int decimals, boolean comma) {
        String[] units = kind.split("\\|", -1);
        String[] unit = (units[random.nextInt(1, units.length)] + " 0").split(" ", -1);
        BigDecimal value = BigDecimal.valueOf(random.nextInt(100, 2_000_000), decimals);
        String digits = switch (random.nextInt(6)) {
            case 0 -> String.format(Locale.US, "%,." + decimals + "f", value);
            case 1 -> String.format(Locale.US, "%.8E", value);
            case 2 ->
                new BigDecimal(Math.nextUp(value.doubleValue()), MathContext.DECIMAL128)
                        .setScale(17 - value.precision() + value.scale(), RoundingMode.HALF_UP)
                        .toPlainString();
            default -> value.toPlainString();
        };
        String marked = comma ? digits.replace('.', '_').replace(',', '.').replace('_', ',') : digits;
        String[] sign = (SIGNS.get(random.nextInt(SIGNS.size())) + " ").split(" ", -1);
        return new WrittenQuantity(
                sign[0] + (random.nextInt(8) == 0 ? wide(marked) : marked),
                unit[0],
                sign[1],
                value.doubleValue() * Double.parseDouble(unit[1]) + Double.parseDouble(unit[2]));
    }

    private static String wide(String text) {
        StringBuilder wide = new StringBuilder();
        text.chars().forEach(c -> wide.append((char) (c + '０' - '0')));
        return wide.toString();
    }

    public String withUnit() {
        return number + " " + unit;
    }

    /** Converted values have at least six digits, and the fields of steps six decimals. */
    public void assertIs(String stored, String where) {
        assertThat(stored).as("%s: %s", where, this).matches(sign + "-?[0-9.]+");
        assertThat(Double.parseDouble(stored.substring(sign.length())))
                .as("%s: %s", where, this)
                .isCloseTo(expected, within(Math.abs(expected) * 1e-5 + 1e-6));
    }
}
