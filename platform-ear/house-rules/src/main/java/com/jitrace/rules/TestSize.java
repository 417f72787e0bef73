package com.jitrace.rules;

/** The size of tests that repeat something: small in ordinary builds, full with {@code -Dsize=full}, as in {@code .ci/deep}. */
public final class TestSize {
    private static final boolean FULL =
            System.getProperty("jitrace.test.size", "").equals("full");

    private TestSize() {}

    public static boolean isFull() {
        return FULL;
    }

    /** @param property system property that overrides both sizes */
    public static int of(String property, int full, int small) {
        return Integer.getInteger(property, FULL ? full : small);
    }
}
