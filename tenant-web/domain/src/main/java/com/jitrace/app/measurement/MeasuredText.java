package com.jitrace.app.measurement;

import java.util.List;
import java.util.stream.Stream;

/**
 * A measured value as somebody wrote it.
 *
 * @param text may have its own unit, which then counts
 * @param units those that stand apart from it: in the header, in a column of units, or in a field of the request
 */
public record MeasuredText(String text, List<String> units) {
    public MeasuredText {
        units = units.stream().filter(unit -> !unit.isBlank()).distinct().toList();
    }

    /** Whether a unit stands in the text or apart from it. */
    public boolean hasUnit() {
        return !units.isEmpty() || !text.strip().matches("[^ ]*[0-9]|[^0-9]*|[0-9., ]*");
    }

    /** @param units empty ones are left out */
    public static MeasuredText of(String text, String... units) {
        return new MeasuredText(text, Stream.of(units).toList());
    }
}
