package com.jitrace.app.insight.numbers;

import com.jitrace.app.text.Texts;
import java.text.NumberFormat;
import org.jspecify.annotations.Nullable;

/** A share of the items that were shipped. */
public record Rate(long items, long shipped) {
    /** For sorting and files; null when nothing was shipped. */
    public @Nullable Double percent() {
        return shipped > 0 ? Math.round(10_000.0 * items / shipped) / 100.0 : null;
    }

    /** A dash when nothing was shipped. */
    public String written(Texts text) {
        NumberFormat percent = NumberFormat.getPercentInstance(text.language().locale());
        percent.setMaximumFractionDigits(2);
        return shipped > 0 ? percent.format((double) items / shipped) : "–";
    }
}
