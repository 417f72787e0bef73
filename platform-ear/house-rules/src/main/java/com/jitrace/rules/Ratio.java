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

    /** Like {@link #atMost(String, double, double, double)}, with a goal that is printed beside the figure and fails nothing. */
    public static void atMost(String what, double measured, double reference, double ratioMax, double goal) {
        atMost(withGoal(what, goal), measured, reference, ratioMax);
    }

    /** Like {@link #atLeast(String, double, double, double)}, with a goal that is printed beside the figure and fails nothing. */
    public static void atLeast(String what, double measured, double reference, double ratioMin, double goal) {
        atLeast(withGoal(what, goal), measured, reference, ratioMin);
    }

    /** Prints a figure that has a goal but no limit. */
    public static void printGoal(String what, double measured, double reference, double goal) {
        System.out.println("ratio of " + describe(withGoal(what, goal), measured, reference));
    }

    private static String withGoal(String what, double goal) {
        return what + " (goal: " + goal + ")";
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
