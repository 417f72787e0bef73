package com.jitrace.app.goods.catalogue;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;

/** An amount of money in a brand's reports. It is never published. */
public record Price(BigDecimal amount, Currency currency) {
    public static final BigDecimal AMOUNT_MAX = new BigDecimal("99999999.99");

    private static final int DECIMALS = 2;

    public static BigDecimal ofHundredths(long hundredths) {
        return BigDecimal.valueOf(hundredths, DECIMALS);
    }

    /** Empty unless it is an ISO 4217 code, in any case. */
    public static Optional<Currency> currency(String code) {
        return Currency.getAvailableCurrencies().stream()
                .filter(one -> one.getCurrencyCode().equalsIgnoreCase(code.strip()))
                .findFirst();
    }

    boolean isValidForAnItem() {
        return amount.signum() > 0
                && amount.compareTo(AMOUNT_MAX) <= 0
                && amount.stripTrailingZeros().scale() <= DECIMALS;
    }

    long hundredths() {
        return amount.movePointRight(DECIMALS).longValueExact();
    }

    public String written(Locale locale) {
        return written(locale, DECIMALS);
    }

    /** Rounded to whole units. */
    public String writtenWhole(Locale locale) {
        return written(locale, 0);
    }

    private String written(Locale locale, int decimalsMax) {
        NumberFormat format = NumberFormat.getCurrencyInstance(locale);
        format.setCurrency(currency);
        format.setMaximumFractionDigits(decimalsMax);
        return format.format(amount);
    }
}
