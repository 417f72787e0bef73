package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The code printed on one item: ref (5) ‖ P (14) ‖ check (1), Crockford base 32 (docs/spec/codes.md). A value has a valid form and check symbol, but
 * may never have been issued.
 */
public record Code(String value) {
    static final int REF_SYMBOLS = 5;
    static final int BODY_SYMBOLS = 14;
    public static final int LENGTH = REF_SYMBOLS + BODY_SYMBOLS + 1;

    public Code {
        if (!wellFormed(value)) {
            throw new IllegalArgumentException("not a well-formed code: " + value);
        }
    }

    /** Reads typed or scanned text; empty when it has a typing error. */
    public static Optional<Code> read(String typed) {
        if (typed.length() > 4 * LENGTH) {
            return Optional.empty();
        }
        String tidy = CrockfordBase32.tidy(typed);
        return wellFormed(tidy) ? Optional.of(new Code(tidy)) : Optional.empty();
    }

    /** Adds the check symbol to these 19 symbols. */
    public static Code withCheck(String symbols) {
        return new Code(symbols + CrockfordBase32.check(symbols));
    }

    /** The well-formed codes that differ from the typed text in one symbol or by two neighbours that changed places. */
    static List<Code> near(String typed) {
        String tidy = typed.length() > 4 * LENGTH ? "" : CrockfordBase32.tidy(typed);
        List<Code> near = new ArrayList<>();
        for (int i = 0; tidy.length() == LENGTH && i < LENGTH; i++) {
            for (int symbol = 0; symbol < CrockfordBase32.ALPHABET.length(); symbol++) {
                read(tidy.substring(0, i) + CrockfordBase32.ALPHABET.charAt(symbol) + tidy.substring(i + 1))
                        .ifPresent(near::add);
            }
            if (i > 0) {
                read(tidy.substring(0, i - 1) + tidy.charAt(i) + tidy.charAt(i - 1) + tidy.substring(i + 1))
                        .ifPresent(near::add);
            }
        }
        return near;
    }

    private static boolean wellFormed(String text) {
        return text.length() == LENGTH
                && CrockfordBase32.areSymbols(text)
                && CrockfordBase32.check(text.substring(0, LENGTH - 1)) == text.charAt(LENGTH - 1);
    }

    /** The five symbols that identify the batch. */
    public BatchRef ref() {
        return new BatchRef(value.substring(0, REF_SYMBOLS));
    }

    /** For reading: 7F3KQ 01DXM 44TZR 9PKCA. */
    public String inFives() {
        return value.replaceAll(".{5}(?=.)", "$0 ");
    }

    String body() {
        return value.substring(REF_SYMBOLS, LENGTH - 1);
    }

    @Override
    public String toString() {
        return value;
    }
}
