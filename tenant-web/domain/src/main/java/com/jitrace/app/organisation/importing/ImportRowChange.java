package com.jitrace.app.organisation.importing;

import com.jitrace.app.text.BilingualText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What one row of a file is about, and the values that it sets. */
public record ImportRowChange(BilingualText subject, List<ValueChange> values) {

    public static final BilingualText NO_VALUE = new BilingualText("", "");

    public enum RowEffect {
        ADD,
        CHANGE,
        KEEP,
        SKIP
    }

    /** @param before {@link #NO_VALUE} if the field had none */
    public record ValueChange(String field, BilingualText before, BilingualText after) {}

    public static ImportRowChange of(String subject) {
        return of(plain(subject));
    }

    public static ImportRowChange of(BilingualText subject) {
        return new ImportRowChange(subject, List.of());
    }

    public ImportRowChange with(String field, String value) {
        return with(field, "", value);
    }

    public ImportRowChange with(String field, BilingualText value) {
        return with(field, NO_VALUE, value);
    }

    public ImportRowChange with(String field, String before, String after) {
        return with(field, plain(before), plain(after));
    }

    /** A value that stays the same is left out. */
    public ImportRowChange with(String field, BilingualText before, BilingualText after) {
        return before.equals(after)
                ? this
                : new ImportRowChange(
                        subject,
                        Stream.concat(values.stream(), Stream.of(new ValueChange(field, before, after)))
                                .toList());
    }

    public ImportRowChange withAll(Map<String, String> before, Map<String, String> after) {
        ImportRowChange all = this;
        for (Map.Entry<String, String> value : new TreeMap<>(after).entrySet()) {
            all = all.with(value.getKey(), before.getOrDefault(value.getKey(), ""), value.getValue());
        }
        return all;
    }

    private static BilingualText plain(String text) {
        return new BilingualText(text, text);
    }
}
