package com.jitrace.app.text;

import java.util.regex.Pattern;

/** The word with which Chinese counts a product's items, like 瓶. The texts count with 件, which some trades read as a case. */
public final class ChineseMeasureWord {
    public static final int CHARACTERS_MAX = 4;

    private static final Pattern WORD = Pattern.compile("\\p{IsHan}{0," + CHARACTERS_MAX + "}");
    private static final Pattern AFTER_A_NUMBER = Pattern.compile("(?<=[}一] ?)件");

    private ChineseMeasureWord() {}

    /** "" is valid, and leaves the texts as they are. */
    public static boolean isValid(String word) {
        return WORD.matcher(word).matches();
    }

    /** Puts the placeholder with this number for each 件 that follows a count, so that nothing changes in the names that fill the text. */
    static String asPlaceholder(String text, int number) {
        return AFTER_A_NUMBER.matcher(text).replaceAll("{" + number + "}");
    }
}
