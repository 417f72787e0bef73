package com.jitrace.app.passport.subject;

import java.util.Locale;

/** What a passport is about, in the words of EN 18223. */
public enum PassportGranularity {
    MODEL,
    /** A production lot. */
    BATCH,
    ITEM;

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
