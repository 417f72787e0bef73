package com.jitrace.app.text;

import java.util.Locale;

/** Formats an amount of data, the same in every language. */
public final class ByteSizeFormat {
    private static final long KILO = 1_000;
    private static final long MEGA = 1_000_000;

    private ByteSizeFormat() {}

    /** Like "640 B", "120 kB" or "4.2 MB", with powers of ten. */
    public static String ofBytes(long bytes) {
        if (bytes < KILO) {
            return bytes + " B";
        }
        return bytes < MEGA - KILO / 2
                ? (bytes + KILO / 2) / KILO + " kB"
                : String.format(Locale.ROOT, "%.1f MB", bytes / (double) MEGA);
    }
}
