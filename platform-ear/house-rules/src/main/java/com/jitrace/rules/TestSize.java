package com.jitrace.rules;

import java.util.List;
import java.util.stream.IntStream;

/** The size of tests that repeat something: small in ordinary builds, middle in {@code .ci/deep}, full with {@code -Dsize=full}. */
public final class TestSize {
    private static final String SIZE = System.getProperty("jitrace.test.size", "small");

    private TestSize() {}

    public static boolean isFull() {
        return SIZE.equals("full");
    }

    /** All of them; in the middle size each n-th from a start that {@link TestSeed} chooses, so that other runs try the others. */
    public static <T> List<T> eachNthInTheMiddleSize(int n, List<T> all) {
        return IntStream.range(0, all.size())
                .filter(index -> isChosen(n, index))
                .mapToObj(all::get)
                .toList();
    }

    /** Whether {@link #eachNthInTheMiddleSize} takes the element with this index; for what is not known as a list. */
    public static boolean isChosen(int n, int index) {
        return !SIZE.equals("middle") || (index + TestSeed.or(0)) % n == 0;
    }

    /** For a test whose middle size is its small one. */
    public static int of(String property, int full, int small) {
        return of(property, full, small, small);
    }

    /** @param property system property that overrides each size */
    public static int of(String property, int full, int middle, int small) {
        int usual = switch (SIZE) {
            case "full" -> full;
            case "middle" -> middle;
            case "small" -> small;
            default -> throw new IllegalArgumentException("-Dsize must be small, middle or full, not " + SIZE);
        };
        return Integer.getInteger(property, usual);
    }
}
