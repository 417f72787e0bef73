package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.errorprone.annotations.FormatMethod;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs simulated lives of honest items, copied codes and diverted lots against the product's own devices, score and rule for lots, and prints the
 * figures of docs/protect/alerts.md. {@code -Dseed} gives other lives.
 */
@Tag("deep-app")
class SimulatedLivesIT {
    private static final int HONEST_ITEMS = TestSize.of("lives.items", 1_000_000, 20_000);
    private static final int COPIED_CODES = TestSize.of("lives.codes", 10_000, 400);
    private static final int LOTS = TestSize.of("lives.lots", 5_000, 200);
    private static final int LOT_ITEMS = 500;
    private static final int CHECKS_OF_A_COPY = 30;

    /** The manual's figure for diversion to another province. */
    private static final double FOUND_AT_LOW_RATE_PERCENT = 94.7;

    private final SplittableRandom random = new SplittableRandom(TestSeed.or(2027));

    static List<ScanRates> rates() {
        return ScanRates.ALL;
    }

    @ParameterizedTest
    @MethodSource("rates")
    void honestItemsAreSeldomAmberAndHardlyEverRed(ScanRates rates) {
        Map<SuspicionLevel, Long> reached = Stream.generate(() -> new SimulatedLife(random, rates).honest())
                .limit(HONEST_ITEMS)
                .filter(item -> !item.views.isEmpty())
                .collect(Collectors.groupingBy(item -> item.judged().highest(), Collectors.counting()));
        double red = percent(reached.getOrDefault(SuspicionLevel.RED, 0L), HONEST_ITEMS);
        double amber = red + percent(reached.getOrDefault(SuspicionLevel.AMBER, 0L), HONEST_ITEMS);
        double alert = amber + percent(reached.getOrDefault(SuspicionLevel.ALERT, 0L), HONEST_ITEMS);

        say(
                "scanning %s, %d honest items: alert %.2f %%, amber %.3f %%, red %.4f %%",
                rates, HONEST_ITEMS, alert, amber, red);
        assertThat(amber).isLessThanOrEqualTo(0.5);
        assertThat(red).isLessThanOrEqualTo(0.05);
    }

    @ParameterizedTest
    @MethodSource("rates")
    void aCopiedCodeIsAlertedByItsThirtiethCheck(ScanRates rates) {
        for (int copies : List.of(3, 30, 300)) {
            int often = 0;
            int inTime = 0;
            int ever = 0;
            for (int i = 0; i < COPIED_CODES; i++) {
                SimulatedItem item = new SimulatedLife(random, rates).copied(copies);
                int views = item.judged().viewsToAlert();
                ever += views < Integer.MAX_VALUE ? 1 : 0;
                often += item.viewsOfCopies() >= CHECKS_OF_A_COPY ? 1 : 0;
                inTime += item.viewsOfCopies() >= CHECKS_OF_A_COPY && views <= CHECKS_OF_A_COPY ? 1 : 0;
            }

            say(
                    "scanning %s, %d copies: ever alerted %.1f %%; by the 30th check %d of %d codes that had 30",
                    rates, copies, percent(ever, COPIED_CODES), inTime, often);
            assertThat((double) inTime).isGreaterThanOrEqualTo(0.95 * often);
            assertThat(copies < 300 || often > COPIED_CODES / 2)
                    .as("the check above has codes to judge")
                    .isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("rates")
    void aHalfDivertedLotIsNoticedAndAnHonestOneIsNot(ScanRates rates) {
        double diverted = noticed(rates, true, true);
        double honest = noticed(rates, false, true);

        say(
                "scanning %s, %d lots, a country as territory: half diverted %.1f %%, honest %.1f %%",
                rates, LOTS, diverted, honest);
        assertThat(diverted).isGreaterThanOrEqualTo(99);
        assertThat(honest).isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("rates")
    void buyersFromTheNextProvinceMakeNoDiversion(ScanRates rates) {
        double diverted = noticed(rates, true, false);
        double honest = noticed(rates, false, false);

        say(
                "scanning %s, %d lots, a province as territory: half diverted %.1f %%, honest %.1f %%",
                rates, LOTS, diverted, honest);
        if (rates.name().equals("low")) {
            double standardError = Math.sqrt(FOUND_AT_LOW_RATE_PERCENT * (100 - FOUND_AT_LOW_RATE_PERCENT) / LOTS);
            assertThat(diverted).isCloseTo(FOUND_AT_LOW_RATE_PERCENT, within(3 * standardError));
        } else {
            assertThat(diverted).isGreaterThanOrEqualTo(99);
        }
        assertThat(honest).isLessThanOrEqualTo(1);
    }

    private record Sighting(double day, int item, int region, boolean outside, boolean abroad) {}

    private double noticed(ScanRates rates, boolean halfDiverted, boolean wholeCountry) {
        return percent(
                Stream.generate(() -> lot(rates, halfDiverted, wholeCountry))
                        .limit(LOTS)
                        .filter(SimulatedLivesIT::isEverNoticed)
                        .count(),
                LOTS);
    }

    private List<Sighting> lot(ScanRates rates, boolean halfDiverted, boolean wholeCountry) {
        List<Sighting> sightings = new ArrayList<>();
        int territory = random.nextInt(SimulatedItem.REGIONS_OF_A_COUNTRY);
        int destination = (territory + 1) % SimulatedItem.REGIONS_OF_A_COUNTRY;
        for (int index = 0; index < LOT_ITEMS; index++) {
            SimulatedLife life = new SimulatedLife(random, rates);
            boolean diverted = halfDiverted && index % 2 == 0;
            SimulatedItem item = wholeCountry
                    ? (diverted ? life.divertedAbroad() : life.honest())
                    : life.meantFor(territory, diverted ? destination : territory);
            for (SimulatedItem.PageView check : item.placedBeforeSale().toList()) {
                boolean abroad = SimulatedItem.country(check.region()) != SimulatedItem.country(item.shop);
                sightings.add(new Sighting(
                        check.day(),
                        index,
                        check.region(),
                        wholeCountry ? abroad : check.region() != item.shop,
                        abroad));
            }
        }
        sightings.sort(Comparator.comparingDouble(Sighting::day));
        return sightings;
    }

    /** The product judges a lot at each check outside, not once at the end. Weak alerts do not count. */
    private static boolean isEverNoticed(List<Sighting> sightings) {
        Set<Integer> placed = new HashSet<>();
        Set<Integer> outside = new HashSet<>();
        Set<Integer> abroad = new HashSet<>();
        Map<Integer, Set<Integer>> byProvince = new HashMap<>();
        for (Sighting sighting : sightings) {
            placed.add(sighting.item());
            if (sighting.abroad()) {
                abroad.add(sighting.item());
            }
            if (sighting.outside()) {
                outside.add(sighting.item());
                Set<Integer> there = byProvince.computeIfAbsent(sighting.region(), region -> new HashSet<>());
                if (!sighting.abroad()) {
                    there.add(sighting.item());
                }
                PartnerLotDiversionCounts lot =
                        new PartnerLotDiversionCounts(placed.size(), outside.size(), abroad.size(), 0, 0, 0);
                DestinationCheckShare share = new DestinationCheckShare(there.size(), placed.size());
                if (lot.isDiverted(AlertThresholds.DEFAULT)
                        || (share.reaches(AlertThresholds.DEFAULT)
                                && share.standsOutFrom(DestinationCheckShare.NONE.asUsual()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static double percent(long some, long all) {
        return 100.0 * some / all;
    }

    @FormatMethod
    private static void say(String format, Object... values) {
        System.out.println("lives: " + String.format(Locale.ROOT, format, values));
    }
}
