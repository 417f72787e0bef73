package com.jitrace.app.channel.alert;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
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
        AlertStrength strength,
        PartyId partner,
        Goods goods,
        Extent extent,
        List<Reason> reasons) {
    public static final int PLACES_MAX = 50;

    /** A finding about a partner's goods as a whole counts the checks of this time, and a decision on it holds as long. */
    public static final Duration PARTNER_PERIOD = Duration.ofDays(90);

    static final String TERRITORY = "territory";

    private static final Reason FEW_SOURCES = new Reason("few-sources", "");

    /**
     * The goods concerned; texts are "" where they are not known or not all the same.
     *
     * @param lot its label
     * @param ref the batch of codes
     * @param index the one item, or -1
     */
    public record Goods(ProductId productId, String lot, BatchRef ref, int index) {
        /** Goods of several products. */
        public static final Goods MIXED = new Goods(ProductId.NONE, "", BatchRef.NONE, -1);

        public boolean isOneItem() {
            return index >= 0;
        }
    }

    /**
     * @param times how often it happened: checks, attempts or reports
     * @param places cities, regions and countries, the most frequent first
     */
    public record Extent(int items, int times, List<String> places) {
        public Extent {
            places = places.stream().limit(PLACES_MAX).toList();
        }

        /** The places as ISO 3166 codes. */
        public List<String> regions() {
            return places.stream().map(AreaHierarchy::region).distinct().toList();
        }

        public List<String> divisions() {
            return places.stream().filter(AdministrativeDivisions::known).toList();
        }
    }

    /**
     * One sign; the key of its text is {@code alert.reason.<id>}.
     *
     * @param argument a number, areas separated by spaces, a name, or ""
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
                AlertStrength.WEAK,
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

    /** The subject of a partner's goods in one city or region. */
    public static String subjectOfRoute(PartyId partner, String destination) {
        return partner + " to " + destination;
    }

    /** The city or region, if that is its subject. */
    public Optional<String> destination() {
        String start = subjectOfRoute(partner, "");
        return kind == AlertKind.DIVERSION && subject.startsWith(start)
                ? Optional.of(subject.substring(start.length()))
                : Optional.empty();
    }

    /** The same, with the areas in which its partner may sell. They would give away a partner that is withheld. */
    public AlertFinding withTerritory(Collection<String> areas) {
        if (areas.isEmpty() || areas.contains("*") || !isCorroborated()) {
            return this;
        }
        Reason territory = new Reason(TERRITORY, areas.stream().sorted().collect(Collectors.joining(" ")));
        return new AlertFinding(
                kind,
                subject,
                strength,
                partner,
                goods,
                extent,
                Stream.concat(reasons.stream(), Stream.of(territory)).toList());
    }

    List<String> territory() {
        return reasons.stream()
                .filter(reason -> reason.id().equals(TERRITORY))
                .flatMap(reason -> Stream.of(reason.argument().split(" ")))
                .toList();
    }

    /** Whether it is about a partner's goods as a whole. */
    public boolean isOfPartner() {
        return subject.equals(partner.value());
    }
}
