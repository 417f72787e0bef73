package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.DestinationCheckShare;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.consumer.scananalysis.ScoreReplayQueries;
import com.jitrace.app.consumer.scananalysis.SuspicionLevel;
import com.jitrace.app.sync.readmodel.StockQueries;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a brand's last twelve months would have raised under some thresholds.
 *
 * @param items released or sold so far
 * @param checkedItems those with a check in these months
 * @param alerts codes that would have reached the list; amber and red ones are among them
 * @param suggestedPoints the alert threshold that one in a hundred of the items reached, but not below the default
 * @param highest the codes with the most points among the alerts
 */
public record ThresholdDryRun(
        long items,
        long checkedItems,
        long alerts,
        long amber,
        long red,
        long divertedLots,
        int suggestedPoints,
        List<ScoreReplayQueries.Peak> highest) {
    public static final int HIGHEST_MAX = 20;

    private static final int DAYS = 365;

    /** Reads the stored checks once, in the caller's transaction on the brand's database. */
    static ThresholdDryRun of(
            AlertDetectionQueries alertDetectionQueries,
            DiversionDetector diversionDetector,
            DiversionDestinationQueries diversionDestinationQueries,
            ScoreReplayQueries scoreReplayQueries,
            StockQueries stockQueries,
            AlertThresholds thresholds,
            long today) {
        Peaks peaks = new Peaks();
        scoreReplayQueries.forEachPeak(thresholds, today - DAYS, peaks::add);
        long items = stockQueries.itemsInTrade();
        return new ThresholdDryRun(
                items,
                peaks.from(SuspicionLevel.NONE),
                peaks.from(SuspicionLevel.ALERT),
                peaks.from(SuspicionLevel.AMBER),
                peaks.from(SuspicionLevel.RED),
                divertedLots(alertDetectionQueries, diversionDetector, diversionDestinationQueries, thresholds, today),
                peaks.pointsReachedByAtMost(items / 100),
                peaks.highest());
    }

    /** The lots that show a diversion by themselves, and those with items in a destination that stands out in one of the year's quarters. */
    private static long divertedLots(
            AlertDetectionQueries alertDetectionQueries,
            DiversionDetector diversionDetector,
            DiversionDestinationQueries diversionDestinationQueries,
            AlertThresholds thresholds,
            long today) {
        long now = Duration.ofDays(today).toMillis();
        Set<CheckSightingRepository.PartnerLot> lots =
                alertDetectionQueries.sightingsOfLastDays(today, DAYS).with(CheckConcern.OUTSIDE).lots().stream()
                        .filter(lot ->
                                diversionDetector.ofLot(lot, thresholds, now).isPresent())
                        .collect(Collectors.toCollection(HashSet::new));
        int itemsMin = DestinationCheckShare.itemsMin(thresholds);
        DiversionDestinationQueries.Period year = new DiversionDestinationQueries.Period(today - DAYS, today);
        Set<DiversionDestinationQueries.Route> routes =
                new HashSet<>(diversionDestinationQueries.routesOfLots(itemsMin, year));
        routes.removeIf(
                route -> diversionDetector.ofRoute(route, thresholds, now).isEmpty());
        long period = AlertFinding.PARTNER_PERIOD.toDays();
        for (long last = today; last > today - DAYS; last -= period) {
            long then = Duration.ofDays(last).toMillis();
            diversionDestinationQueries.routes(itemsMin, DiversionDetector.periodUntil(then)).stream()
                    .filter(route ->
                            diversionDetector.ofRoute(route, thresholds, then).isPresent())
                    .forEach(routes::add);
        }
        routes.forEach(route -> lots.addAll(diversionDestinationQueries
                .onRoute(diversionDestinationQueries.ofPartner(route.holder(), year), route)
                .lots()));
        return lots.size();
    }

    /** Sums peaks up in constant memory. */
    private static final class Peaks {
        private static final Comparator<ScoreReplayQueries.Peak> BY_POINTS =
                Comparator.comparingDouble(ScoreReplayQueries.Peak::points);

        private final Map<SuspicionLevel, Long> byLevel = new EnumMap<>(SuspicionLevel.class);
        private final long[] byPoints = new long[AlertThresholds.RED_POINTS + 1];
        private final PriorityQueue<ScoreReplayQueries.Peak> highest = new PriorityQueue<>(BY_POINTS);

        void add(ScoreReplayQueries.Peak peak) {
            byLevel.merge(peak.level(), 1L, Long::sum);
            byPoints[(int) Math.min(peak.points(), AlertThresholds.RED_POINTS)]++;
            if (peak.level() != SuspicionLevel.NONE) {
                highest.add(peak);
            }
            if (highest.size() > HIGHEST_MAX) {
                highest.remove();
            }
        }

        long from(SuspicionLevel level) {
            return byLevel.entrySet().stream()
                    .filter(sum -> sum.getKey().compareTo(level) >= 0)
                    .mapToLong(Map.Entry::getValue)
                    .sum();
        }

        int pointsReachedByAtMost(long items) {
            int points = AlertThresholds.RED_POINTS;
            long reached = byPoints[points];
            while (points > AlertThresholds.DEFAULT.alertPoints() && reached + byPoints[points - 1] <= items) {
                points--;
                reached += byPoints[points];
            }
            return points;
        }

        List<ScoreReplayQueries.Peak> highest() {
            return highest.stream().sorted(BY_POINTS.reversed()).toList();
        }
    }
}
