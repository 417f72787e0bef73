package com.jitrace.app.consumer.scananalysis;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is known of an item's checks.
 *
 * @param regions those that consumers named, at most 50 and one for each source; guessed places are not among them
 * @param firstCheck its day (UTC) like 2026-11-23, only its month if an early version stored it, or ""
 * @param markedAt milliseconds since 1970, or 0
 */
public record CheckHistory(
        int checks,
        List<String> regions,
        String firstCheck,
        SinceSale sinceSale,
        SuspicionScore score,
        CodeCopyMark mark,
        long markedAt,
        SourceNetworkCheckCounts voices) {
    /** The history of an item without checks. */
    public static final CheckHistory NONE = new CheckHistory(
            0,
            List.of(),
            "",
            new SinceSale(0, 0),
            SuspicionScore.ZERO,
            CodeCopyMark.NONE,
            0,
            SourceNetworkCheckCounts.NONE);

    /** @param saleLeaf the log index of the sale that the checks followed; 0 = none, -1 = whichever sale is the present one */
    public record SinceSale(long saleLeaf, int checks) {}

    public CheckHistory {
        regions = List.copyOf(regions);
    }

    /** Like 2026-11, or "". */
    public static String month(String firstCheck) {
        return firstCheck.substring(0, Math.min(firstCheck.length(), "2026-11".length()));
    }

    /** The checks since the sale with this log index; 0 for an item that is not sold. */
    public int checksSince(long saleLeaf) {
        boolean same = saleLeaf > 0 && (sinceSale.saleLeaf() == saleLeaf || sinceSale.saleLeaf() < 0);
        return same ? sinceSale.checks() : 0;
    }

    /** The history with its points faded to this day. */
    CheckHistory on(long epochDay) {
        return new CheckHistory(checks, regions, firstCheck, sinceSale, score.on(epochDay), mark, markedAt, voices);
    }

    /** How many independent sources have checked the code or typed a hidden code for it. */
    public int sources() {
        return voices.sourcesOf(checks);
    }

    CheckHistory plus(CountedCheck check, int sourceHash, AlertThresholds thresholds) {
        SourceNetworkCheckCounts.Voice voice = voices.of(sourceHash);
        CheckCountIncrement heard = voice.heard(check.addition());
        SuspicionScore faded = score.on(check.epochDay());
        boolean unreleased = check.item().isUnreleased();
        int more = check.addition() instanceof CheckCountIncrement.Reader ? 1 : 0;
        String region = heard.region();
        boolean known = region.isEmpty() || regions.contains(region) || regions.size() == SuspicionScore.REGIONS_MAX;
        long sale = check.item().saleLeaf();
        return new CheckHistory(
                checks + more,
                known
                        ? regions
                        : Stream.concat(regions.stream(), Stream.of(region)).toList(),
                firstCheck.isEmpty() ? LocalDate.ofEpochDay(check.epochDay()).toString() : firstCheck,
                more == 0 ? sinceSale : new SinceSale(sale, sale == 0 ? 0 : checksSince(sale) + 1),
                voice.repeats(check)
                        ? faded.plusRepeated(heard, unreleased, thresholds)
                        : faded.plus(heard, unreleased, thresholds),
                mark,
                markedAt,
                voices.plus(check, sourceHash));
    }

    /** Any mark but COPIED lifts a warning, so the score restarts. */
    CheckHistory marked(CodeCopyMark newMark, long now) {
        return new CheckHistory(
                checks,
                regions,
                firstCheck,
                sinceSale,
                newMark == CodeCopyMark.COPIED ? score : SuspicionScore.ZERO,
                newMark,
                now,
                voices);
    }
}
