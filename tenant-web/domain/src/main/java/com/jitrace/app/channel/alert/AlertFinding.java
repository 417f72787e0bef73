package com.jitrace.app.channel.alert;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that is known at present about one subject; a later finding replaces it.
 *
 * @param subject tells it from others of its kind; at most 160 characters
 * @param partner the party that the brand can ask, or ""
 * @param reasons in the order in which they are shown
 */
public record AlertFinding(
        AlertKind kind,
        String subject,
        Strength strength,
        String partner,
        Goods goods,
        Extent extent,
        List<Reason> reasons) {
    public static final int PLACES_MAX = 50;

    /** A finding about a partner's goods as a whole counts the checks of this time, and a decision on it holds as long. */
    public static final Duration PARTNER_PERIOD = Duration.ofDays(90);

    private static final Reason FEW_SOURCES = new Reason("few-sources", "");

    /**
     * The goods concerned; texts are "" where they are not known or not all the same.
     *
     * @param lot its label
     * @param ref the batch of codes
     * @param index the one item, or -1
     */
    public record Goods(String productId, String lot, String ref, int index) {
        /** Goods of several products. */
        public static final Goods MIXED = new Goods("", "", "", -1);

        public boolean isOneItem() {
            return index >= 0;
        }
    }

    /**
     * @param times how often it happened: checks, attempts or reports
     * @param places regions and countries, the most frequent first
     */
    public record Extent(int items, int times, List<String> places) {
        public Extent {
            places = places.stream().limit(PLACES_MAX).toList();
        }
    }

    /**
     * One sign; the key of its text is {@code alert.reason.<id>}.
     *
     * @param argument a number, an ISO 3166-2 region, a name, or ""
     */
    public record Reason(String id, String argument) {
        public Reason(String id, long number) {
            this(id, String.valueOf(number));
        }
    }

    public AlertFinding {
        reasons = List.copyOf(reasons);
    }

    /** The same as the word of too few sources: it is weak, and its alert names no partner until a person takes the case. */
    public AlertFinding uncorroborated() {
        return new AlertFinding(
                kind,
                subject,
                Strength.WEAK,
                partner,
                goods,
                extent,
                Stream.concat(reasons.stream(), Stream.of(FEW_SOURCES))
                        .distinct()
                        .toList());
    }

    public boolean isCorroborated() {
        return !reasons.contains(FEW_SOURCES);
    }

    /** Whether it is about a partner's goods as a whole. */
    public boolean isOfPartner() {
        return subject.equals(partner);
    }
}
