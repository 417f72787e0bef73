package com.jitrace.rules;

import java.util.Locale;

/** The limit of a benchmark. Hosts differ by a factor of two, so a figure is judged against a reference that the same run has measured. */
public final class Ratio {
    private Ratio() {}

    /** Prints {@code measured / reference}, and fails if it is above the limit. Both have the same unit. */
    public static void atMost(String what, double measured, double reference, double ratioMax) {
        judge(describe(what, measured, reference) + ", at most " + ratioMax, measured / reference <= ratioMax);
    }

    /** Prints {@code measured / reference}, and fails if it is below the limit. Both have the same unit. */
    public static void atLeast(String what, double measured, double reference, double ratioMin) {
        judge(describe(what, measured, reference) + ", at least " + ratioMin, measured / reference >= ratioMin);
    }

    private static String describe(String what, double measured, double reference) {
        if (!Double.isFinite(reference) || reference <= 0) {
            throw new AssertionError(what + ": the reference was not measured: " + reference);
        }
        return String.format(Locale.ROOT, "%s: %.5g / %.5g = %.3g", what, measured, reference, measured / reference);
    }

    private static void judge(String line, boolean withinLimit) {
        System.out.println("ratio of " + line);
        if (!withinLimit) {
            throw new AssertionError("outside the benchmark's limit: " + line);
        }
    }
}
