package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RatioTest {
    @Test
    void aFigurePassesAtItsLimitAndFailsBeyondIt() {
        Ratio.atMost("time", 30, 10, 3);
        Ratio.atLeast("rate", 5, 10, 0.5);

        assertThatThrownBy(() -> Ratio.atMost("time", 31, 10, 3)).hasMessageContaining("= 3.10, at most 3.0");
        assertThatThrownBy(() -> Ratio.atLeast("rate", 4, 10, 0.5)).hasMessageContaining("= 0.400, at least 0.5");
    }

    @Test
    void aMissedGoalFailsNothingAndHidesNoStepBack() {
        Ratio.atMost("time", 30, 10, 3, 1);
        Ratio.atLeast("rate", 5, 10, 0.5, 2);

        assertThatThrownBy(() -> Ratio.atMost("time", 31, 10, 3, 1)).hasMessageContaining("time (goal: 1.0)");
        assertThatThrownBy(() -> Ratio.atLeast("rate", 4, 10, 0.5, 2)).hasMessageContaining("at least 0.5");
    }

    @Test
    void aRunThatMeasuredNothingFails() {
        assertThatThrownBy(() -> Ratio.atLeast("rate", 5, 0, 0.5)).hasMessageContaining("not measured");
        assertThatThrownBy(() -> Ratio.atMost("time", Double.NaN, 10, 3)).hasMessageContaining("outside");
    }
}
