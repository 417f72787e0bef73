package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.offset;

import com.jitrace.app.geo.CheckLocation;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SuspicionScoreTest {
    private static final long DAY = 20_000;

    private SuspicionScore score = SuspicionScore.ZERO;
    private AlertThresholds thresholds = AlertThresholds.DEFAULT;

    @Test
    void sevenChecksAlertTheBrandButOneDayNeverWarnsConsumers() {
        check(0, 6, "");
        assertThat(score.level()).isEqualTo(SuspicionLevel.NONE);
        check(0, 1, "");
        assertThat(score.level()).isEqualTo(SuspicionLevel.ALERT);

        check(0, 500, "CN-GD");

        assertThat(score.total()).isEqualTo(45);
        assertThat(score.level()).isEqualTo(SuspicionLevel.ALERT);
    }

    @Test
    void aKeenOwnerHasManyDaysButNoCrowd() {
        LongStream.range(0, 60).forEach(day -> check(day, 2, ""));

        assertThat(score.total()).isGreaterThan(AlertThresholds.RED_POINTS);
        assertThat(score.level()).isEqualTo(SuspicionLevel.ALERT);
    }

    @Test
    void twoCrowdedDaysTurnAmberUntilThePointsHaveFaded() {
        check(0, 6, "");
        check(1, 6, "");

        assertThat(score.level()).isEqualTo(SuspicionLevel.AMBER);
        assertThat(score.on(DAY + 36).total()).isCloseTo(score.total() / 2, offset(0.001));
        assertThat(score.on(DAY + 36).level()).isEqualTo(SuspicionLevel.AMBER);
        assertThat(score.on(DAY + 50).level()).isEqualTo(SuspicionLevel.NONE);
    }

    @Test
    void tenCrowdedDaysTurnRedForGoodUnlessTheBrandKeepsThatForItself() {
        LongStream.range(0, 9).forEach(day -> check(day, 9, ""));
        SuspicionScore before = score;
        assertThat(before.level()).isEqualTo(SuspicionLevel.AMBER);

        check(9, 9, "");
        assertThat(score.on(DAY + 1_000).level()).isEqualTo(SuspicionLevel.RED);

        score = before;
        thresholds = new AlertThresholds(35, 50, true, 4, 20);
        check(9, 9, "");
        assertThat(score.level()).isEqualTo(SuspicionLevel.AMBER);
    }

    @Test
    void theFirstRegionIsFreeAndOneCountsADay() {
        check(0, 1, "CN-SC");
        check(0, 1, "CN-GD");
        assertThat(score.points(ScoreCause.NEW_PLACE)).isZero();

        check(1, 1, "CN-GD");
        check(1, 1, "CN-BJ");
        assertThat(score.points(ScoreCause.NEW_PLACE)).isEqualTo(5);
    }

    @Test
    void wrongHiddenCodesAlertTheBrandButOnlyRightOnesWarnConsumers() {
        check(0, 3, "");
        check(1, 3, "");
        LongStream.range(2, 9).forEach(day -> add(day, CheckCountIncrement.HiddenCode.WRONG));
        assertThat(score.level()).isEqualTo(SuspicionLevel.ALERT);

        score = SuspicionScore.ZERO;
        add(0, CheckCountIncrement.HiddenCode.SECOND_CLAIM);
        add(1, CheckCountIncrement.HiddenCode.SECOND_CLAIM);
        assertThat(score.level()).isEqualTo(SuspicionLevel.AMBER);
    }

    @Test
    void oneDeskWithInventedPlacesNeverWarnsConsumers() {
        RepeatedLoadFilter devices = new RepeatedLoadFilter(new Random(1));
        for (int day = 0; day < 60; day++) {
            for (int i = 0; i < 500; i++) {
                long today = day;
                devices.visit(
                                DAY + day,
                                "item",
                                new CheckVisitorData("192.0.2." + i % 250, "browser " + i % 20, true),
                                CheckLocation.named("R-" + (day + i)))
                        .ifPresent(addition -> add(today, addition));
            }
        }

        assertThat(score.level()).isEqualTo(SuspicionLevel.ALERT);
    }

    private void check(long day, int times, String region) {
        for (int i = 0; i < times; i++) {
            add(day, new CheckCountIncrement.Reader(region));
        }
    }

    private void add(long day, CheckCountIncrement addition) {
        score = score.on(DAY + day).plus(addition, false, thresholds);
    }
}
