package com.jitrace.acceptance;

import com.jitrace.acceptance.ComparedLoad.Checks;
import com.jitrace.acceptance.ComparedLoad.Sales;
import com.jitrace.rules.Ratio;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Takes this version and a release ({@code -Djitrace.load.release}) through the same short life: the first start until the whole tour is there,
 * later starts, sales, verdicts and pages. They take turns, because the speed of a shared host changes within minutes. The JVM is still compiling at
 * the end, so {@link SalesLoadIT} and {@link VerdictLoadIT} have higher rates.
 */
@Tag("benchmark")
@EnabledIfSystemProperty(named = "jitrace.load.release", matches = ".+")
class BesideReleaseIT {
    private static final int START_TURNS = 3;
    private static final int LOAD_TURNS = 4;

    private interface Measurement<T> {
        T take() throws IOException, InterruptedException;
    }

    /** What each turn measured. */
    private record Turns<T>(List<T> oursByTurn, List<T> releaseByTurn) {
        /** Each version goes first in every other turn. */
        static <T> Turns<T> of(int count, Measurement<T> ours, Measurement<T> release)
                throws IOException, InterruptedException {
            Turns<T> turns = new Turns<>(new ArrayList<>(), new ArrayList<>());
            for (int turn = 0; turn < count; turn++) {
                if (turn % 2 == 0) {
                    turns.oursByTurn.add(ours.take());
                    turns.releaseByTurn.add(release.take());
                } else {
                    turns.releaseByTurn.add(release.take());
                    turns.oursByTurn.add(ours.take());
                }
            }
            return turns;
        }

        double ours(ToDoubleFunction<T> figure) {
            return oursByTurn.stream().mapToDouble(figure).average().orElseThrow();
        }

        double release(ToDoubleFunction<T> figure) {
            return releaseByTurn.stream().mapToDouble(figure).average().orElseThrow();
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void nothingIsSlowerThanInTheRelease() throws IOException, InterruptedException {
        ComparedVersion ours = ComparedVersion.afterFirstStart(Running.root());
        ComparedVersion release = ComparedVersion.afterFirstStart(MeasuredProduct.RELEASE.orElseThrow());
        Turns<Double> starts = Turns.of(START_TURNS, ours::secondsOfLaterStart, release::secondsOfLaterStart);
        try (MeasuredProduct ourProduct = ours.start();
                MeasuredProduct releasedProduct = release.start()) {
            ComparedLoad onOurs = new ComparedLoad(ours, ourProduct, LOAD_TURNS);
            ComparedLoad onRelease = new ComparedLoad(release, releasedProduct, LOAD_TURNS);
            releasedProduct.awaitQuiet();
            onOurs.warmUpSales();
            onRelease.warmUpSales();
            Turns<Sales> sales = Turns.of(LOAD_TURNS, onOurs::sell, onRelease::sell);
            onOurs.warmUpChecks();
            onRelease.warmUpChecks();
            Turns<Checks> checks = Turns.of(LOAD_TURNS, onOurs::check, onRelease::check);

            Assertions.assertAll(
                    () -> judgeStarts(ours, release, starts), () -> judgeSales(sales), () -> judgeChecks(checks));
        }
    }

    private static void judgeStarts(ComparedVersion ours, ComparedVersion release, Turns<Double> starts) {
        Assertions.assertAll(
                () -> Ratio.atMost(
                        "seconds until the whole tour to the release's",
                        ours.tourSeconds(),
                        release.tourSeconds(),
                        0.85,
                        0.7),
                () -> Ratio.atMost(
                        "seconds of a second start to the release's",
                        starts.ours(Double::doubleValue),
                        starts.release(Double::doubleValue),
                        1,
                        0.6));
    }

    private static void judgeSales(Turns<Sales> sales) {
        double keyed = sales.ours(Sales::keyed);
        double plain = sales.ours(Sales::plain);
        Assertions.assertAll(
                () -> Ratio.atLeast("sales with keys to the release's", keyed, sales.release(Sales::keyed), 1.4, 2.1),
                () -> Ratio.atLeast("sales without keys to the release's", plain, sales.release(Sales::plain), 1.1),
                () -> Ratio.atMost("sales without keys to those with", plain, keyed, 1.45, 1.15));
    }

    private static void judgeChecks(Turns<Checks> checks) {
        Assertions.assertAll(
                () -> Ratio.atLeast(
                        "verdicts to the release's",
                        checks.ours(Checks::verdicts),
                        checks.release(Checks::verdicts),
                        0.85,
                        1),
                () -> Ratio.atLeast(
                        "pages to the release's", checks.ours(Checks::pages), checks.release(Checks::pages), 0.85, 1));
    }
}
