package com.jitrace.app.web.console.form;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts items of a batch between users' numbers, which begin with 1, and those of the API and the chain, which begin with 0 and are written
 * {@code 7F3KQ 4-9}.
 */
public final class ItemNumberIndexConverter {
    private static final Pattern STRETCH = Pattern.compile("([0-9A-Za-z]{5}) +([0-9]{1,8})(?:[-–]([0-9]{1,8}))?");

    private ItemNumberIndexConverter() {}

    /**
     * Numbers for users, like 5–10 or 5.
     *
     * @param first counted from 0
     * @param last included, counted from 0
     */
    public static String of(int first, int last) {
        return first == last ? String.valueOf(first + 1) : (first + 1) + "–" + (last + 1);
    }

    /** Whether the text names items of a batch, like 7F3KQ 5–10. */
    public static boolean isStretch(String typed) {
        return STRETCH.matcher(typed.trim()).matches();
    }

    /** Converts items of a batch to users' numbers; any other text stays unchanged. */
    public static String forPeople(String subject) {
        Matcher stretch = STRETCH.matcher(subject);
        if (!stretch.matches()) {
            return subject;
        }
        int first = Integer.parseInt(stretch.group(2));
        int last = stretch.group(3) == null ? first : Integer.parseInt(stretch.group(3));
        return stretch.group(1) + " " + of(first, last);
    }

    /** Converts items of a batch from users' numbers. There is no item 0, so a text with it names no items. */
    public static String fromPeople(String typed) {
        Matcher stretch = STRETCH.matcher(typed.trim());
        if (!stretch.matches()) {
            return typed.trim();
        }
        int first = Integer.parseInt(stretch.group(2));
        int last = stretch.group(3) == null ? first : Integer.parseInt(stretch.group(3));
        return first < 1 || last < first
                ? typed.trim() + " ?"
                : stretch.group(1) + " " + (first - 1) + "-" + (last - 1);
    }
}
