package com.jitrace.app.goods.code;

import java.util.Arrays;

/** Crockford's base 32 without I L O U, and the check symbol over GF(32) = GF(2)[x]/(x⁵+x²+1) (docs/spec/codes.md). */
final class CrockfordBase32 {
    static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    static final int BITS = 5;
    static final int NONE = -1;
    private static final int REDUCTION = 0x25;
    private static final int[] VALUE = new int[128];

    static {
        Arrays.fill(VALUE, NONE);
        for (int i = 0; i < ALPHABET.length(); i++) {
            VALUE[ALPHABET.charAt(i)] = i;
        }
    }

    private CrockfordBase32() {}

    /** 0…31, or {@link #NONE} when the character is not in the alphabet. */
    static int value(char symbol) {
        return symbol < VALUE.length ? VALUE[symbol] : NONE;
    }

    static boolean areSymbols(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (value(text.charAt(i)) == NONE) {
                return false;
            }
        }
        return true;
    }

    static char symbol(int value) {
        return ALPHABET.charAt(value);
    }

    /** The check symbol. It detects every single error, every transposition of any two places, and every twin error. */
    static char check(String symbols) {
        int c = 0;
        for (int i = 0; i < symbols.length(); i++) {
            c ^= value(symbols.charAt(i));
            c <<= 1;
            if ((c & 32) != 0) {
                c ^= REDUCTION;
            }
        }
        return symbol(c);
    }

    /** Normalises typed text: no hyphens and blanks, upper case, I and L read as 1, O as 0. */
    static String tidy(String typed) {
        StringBuilder out = new StringBuilder(typed.length());
        for (int i = 0; i < typed.length(); i++) {
            char c = Character.toUpperCase(typed.charAt(i));
            if (c == '-' || Character.isWhitespace(c)) {
                continue;
            }
            out.append(c == 'I' || c == 'L' ? '1' : c == 'O' ? '0' : c);
        }
        return out.toString();
    }
}
