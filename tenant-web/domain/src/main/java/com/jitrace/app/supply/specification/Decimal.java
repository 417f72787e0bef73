package com.jitrace.app.supply.specification;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Exact decimals without an exponent, with up to 15 digits on each side of the point; they are written back unchanged. */
public final class Decimal {
    static final int DECIMALS_MAX = 15;

    private static final Pattern FORM = Pattern.compile("-?[0-9]{1,15}(\\.[0-9]{1,15})?");

    private Decimal() {}

    public static Optional<BigDecimal> read(String text) {
        return FORM.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    static String written(BigDecimal value) {
        String text = value.toPlainString();
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("a decimal has up to 15 digits on each side of the point: " + text);
        }
        return text;
    }
}
