package com.jitrace.app.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Reads yes and no as people and spreadsheet programs write them. */
public final class YesNoParser {
    private static final Pattern YES = Pattern.compile("yes|y|true|t|1|x|是|ja|j|wahr|oui|vrai|si|verdadero");
    private static final Pattern NO = Pattern.compile("no|n|false|f|0|否|nein|falsch|non|faux|falso");

    private YesNoParser() {}

    /** Empty for any other word. */
    public static Optional<Boolean> read(String typed) {
        String word = SpellingNormaliser.fold(typed);
        if (YES.matcher(word).matches()) {
            return Optional.of(true);
        }
        return NO.matcher(word).matches() ? Optional.of(false) : Optional.empty();
    }
}
