package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.TestSize;

/** A limit of time in a test that is also a benchmark. It counts only in the full size and outside .ci/deep, because other runs share the machine. */
public final class TimeLimit {
    private TimeLimit() {}

    public static void check(String what, long millis, long millisMax) {
        System.out.println(what + ": " + millis + " ms (limit of the benchmark: " + millisMax + " ms)");
        if (TestSize.isFull() && !System.getProperty("groups", "").startsWith("deep-")) {
            assertThat(millis).as(what).isLessThanOrEqualTo(millisMax);
        }
    }
}
