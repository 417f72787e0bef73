package com.jitrace.rules;

/** The seed of a random test: fixed in ordinary builds, and {@code -Dseed=} where it is given, as by each run of {@code .ci/deep}. */
public final class TestSeed {
    private TestSeed() {}

    public static long or(long fixed) {
        return Long.getLong("seed", fixed);
    }
}
