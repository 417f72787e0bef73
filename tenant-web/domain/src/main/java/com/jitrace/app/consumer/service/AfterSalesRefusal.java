package com.jitrace.app.consumer.service;

import java.util.Locale;

/** Why a change of a warranty, a workshop or a service book, or a brand's news, was refused. */
public enum AfterSalesRefusal {
    PRODUCT,
    MONTHS,
    TERMS,
    SET_BY_PACK,
    PARTNER,
    NOT_A_WORKSHOP,
    NOT_SOLD,
    SOLD_ALREADY,
    SALE_DAY,
    SALE_NOT_REPORTABLE,
    STOLEN,
    DAY,
    WORDS,
    BOOK_FULL,
    ENTRY,
    NEWS_WORDS,
    NEWS_TOO_OFTEN,
    NO_AUDIENCE,
    SUSPENDED;

    /** The key of the text that says what to do. */
    public String textKey() {
        return "care." + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
