package com.jitrace.app.text;

import com.jitrace.app.identifier.BatchRef;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Neighbouring items of a batch. Programs count them from 0 and write {@code 7F3KQ/11-19}; people count from 1 and read "7F3KQ no. 12 to 20".
 *
 * @param first counted from 0
 * @param last included, counted from 0
 */
public record ItemNumberRange(BatchRef ref, int first, int last) {
    private static final String NUMBER = "([0-9]{1,8}|[0-9]{1,2}(?:,[0-9]{3}){1,2}|[0-9]{3},[0-9]{3})";
    private static final Pattern OF_PROGRAMS = Pattern.compile("(?i)([0-9A-Z]{5})/([0-9]{1,8})(?:-([0-9]{1,8}))?");
    private static final Pattern OF_PEOPLE = Pattern.compile(
            "(?i)([0-9A-Z]{5})(?: +(?:no\\.? *)?| *第 *)" + NUMBER + "(?: *(?:-|–|to|至) *" + NUMBER + ")? *件?");

    /** Reads both ways of writing, in each language, and a case label's "7F3KQ 12-20". */
    public static Optional<ItemNumberRange> read(String text) {
        return read(OF_PROGRAMS, text, 0).or(() -> read(OF_PEOPLE, text, 1));
    }

    private static Optional<ItemNumberRange> read(Pattern form, String text, int from) {
        Matcher items = form.matcher(text.strip());
        if (!items.matches()) {
            return Optional.empty();
        }
        int first = number(items.group(2)) - from;
        int last = items.group(3) == null ? first : number(items.group(3)) - from;
        return first < 0 || last < first
                ? Optional.empty()
                : Optional.of(new ItemNumberRange(new BatchRef(items.group(1).toUpperCase(Locale.ROOT)), first, last));
    }

    private static int number(String digits) {
        return Integer.parseInt(digits.replace(",", ""));
    }

    /** Words the names that programs write, one or a list with commas. Other texts, such as a code or an SSCC, stay. */
    public static String forPeople(String names, Texts texts) {
        return Arrays.stream(names.split(", ", -1))
                .map(name ->
                        read(OF_PROGRAMS, name, 0).map(items -> items.in(texts)).orElse(name))
                .collect(Collectors.joining(", "));
    }

    public static ItemNumberRange of(BatchRef ref, IndexSpan span) {
        return new ItemNumberRange(ref, span.first(), span.last());
    }

    public IndexSpan span() {
        return new IndexSpan(first, last);
    }

    public int count() {
        return span().count();
    }

    public boolean contains(BatchRef batch, int index) {
        return ref.equals(batch) && span().contains(index);
    }

    public boolean overlaps(ItemNumberRange other) {
        return ref.equals(other.ref) && span().overlaps(other.span());
    }

    /** Returns the name that programs write, such as {@code 7F3KQ/12} or {@code 7F3KQ/12-19}. */
    public String name() {
        return ref + "/" + first + (last > first ? "-" + last : "");
    }

    public boolean isOne() {
        return first == last;
    }

    public String in(Texts texts) {
        return texts.say(isOne() ? "goods.named-item" : "goods.named-items", ref.value(), first + 1L, last + 1L);
    }
}
