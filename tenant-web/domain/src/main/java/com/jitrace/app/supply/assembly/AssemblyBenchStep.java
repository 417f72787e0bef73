package com.jitrace.app.supply.assembly;

/**
 * What a person did with an item at the assembly bench; it never changes.
 *
 * @param words the person's reason or remark, or ""
 */
public record AssemblyBenchStep(Kind kind, String words, String byName, long at) {
    public static final int WORDS_CHARACTERS_MAX = 300;

    public enum Kind {
        /** The item was recorded as made with its first parts; it must be checked before it leaves. */
        MADE,
        CHECKED,
        /** Parts were taken out, so an earlier check no longer counts. */
        REWORKED,
        SCRAPPED
    }
}
