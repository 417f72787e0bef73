package com.jitrace.app.supply.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AqlSamplingPlanTest {
    @ParameterizedTest
    @CsvSource({
        "II, 2.5, 1200, 80, 5",
        "II, 2.5, 1201, 125, 7",
        "II, 0.65, 2000, 125, 2",
        "S2, 1.0, 2000, 13, 0",
        "S4, 4.0, 2000, 32, 3",
        "I, 1.5, 5000, 80, 3",
        "III, 0.065, 600000, 2000, 3",
        // arrows down to and up to the acceptance number 0, down to 1, and up to 21
        "II, 2.5, 15, 5, 0",
        "II, 2.5, 50, 5, 0",
        "II, 2.5, 90, 20, 1",
        "II, 10, 8, 5, 1",
        "II, 2.5, 600000, 500, 21",
        // the whole lot
        "II, 0.065, 8, 8, 0",
        "II, 10, 1, 1, 0"
    })
    void theSampleIsThatOfTheStandardsTables(
            AqlSamplingPlan.Level level, String aql, int lot, int sampleSize, int acceptanceNumber) {
        assertThat(new AqlSamplingPlan(level, aql).forLotOf(lot))
                .isEqualTo(new LotSamplingPlan.Fixed(sampleSize, acceptanceNumber));
    }

    @ParameterizedTest
    @EnumSource
    void aLargerLotNeverHasASmallerSample(AqlSamplingPlan.Level level) {
        for (String aql : AqlSamplingPlan.LIMITS) {
            assertThat(IntStream.iterate(1, lot -> lot < 1_000_000, lot -> lot + lot / 3 + 1)
                            .map(lot -> new AqlSamplingPlan(level, aql)
                                    .forLotOf(lot)
                                    .sampleSize()))
                    .isNotEmpty()
                    .isSorted();
        }
    }
}
