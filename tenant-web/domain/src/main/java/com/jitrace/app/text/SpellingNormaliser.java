package com.jitrace.app.text;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Removes the differences between two spellings that a reader does not mean. */
public final class SpellingNormaliser {
    private static final int NAME_CHARACTERS_MAX = 80;
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");

    private SpellingNormaliser() {}

    /** The text with ordinary blanks, dashes and widths, and without invisible characters. */
    public static String plain(String text) {
        if (text.chars().allMatch(c -> c < 0x80)) {
            return text.strip();
        }
        String visible = INVISIBLE
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("");
        return DASH.matcher(visible).replaceAll("-").strip();
    }

    /** The stored name if the typed one looks the same, as with no-break spaces from a web page; else the typed one. */
    public static String keeping(String stored, String typed) {
        return look(stored).equals(look(typed)) ? stored : typed;
    }

    private static String look(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC).replace('\u00A0', ' ');
    }

    /** The first 80 characters of a name without accents, case and punctuation. */
    public static String fold(String name) {
        String cut = name.strip();
        StringBuilder folded = new StringBuilder();
        for (char c : Normalizer.normalize(
                        cut.substring(0, Math.min(cut.length(), NAME_CHARACTERS_MAX)), Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .toCharArray()) {
            switch (c) {
                case 'ß' -> folded.append("ss");
                case 'æ' -> folded.append("ae");
                case 'ø' -> folded.append('o');
                case 'ł' -> folded.append('l');
                case 'đ' -> folded.append('d');
                case 'ı' -> folded.append('i');
                default -> {
                    if (Character.isLetterOrDigit(c)) {
                        folded.append(c);
                    }
                }
            }
        }
        return folded.toString();
    }
}
