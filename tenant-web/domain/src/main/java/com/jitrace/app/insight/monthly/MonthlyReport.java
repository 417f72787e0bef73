package com.jitrace.app.insight.monthly;

import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.insight.numbers.Rate;
import com.jitrace.app.text.Texts;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;

/**
 * A brand's month, worded in one language. Each list has its largest line first.
 *
 * @param complete false while the month lasts
 * @param year the twelve months up to this one
 */
public record MonthlyReport(
        String brand,
        YearMonth month,
        ZoneId zone,
        boolean complete,
        BusinessSummary year,
        Line<Scans> total,
        List<Line<Scans>> markets,
        List<Line<Scans>> products,
        List<Line<PartnerTrade>> partners,
        List<Line<Long>> cases,
        Channels channels) {
    /** Figures of the month, and of the month before. */
    public record Line<T>(String name, T now, T before) {}

    /**
     * @param items the different items that were checked
     * @param supplied the items shipped, less returns, in the twelve months up to the month's end
     */
    public record Scans(long checks, long items, long supplied) {
        static final Scans NONE = new Scans(0, 0, 0);

        Scans plus(Scans more) {
            return new Scans(checks + more.checks, items + more.items, supplied + more.supplied);
        }

        public Rate rate() {
            return new Rate(items, supplied);
        }
    }

    /** A partner's figures, and the new cases that name it. */
    public record PartnerTrade(Measures measures, long cases) {
        static final PartnerTrade NONE = new PartnerTrade(Measures.NONE, 0);
    }

    /**
     * Where the goods were checked, below the level of a country.
     *
     * @param diversions by partner, for those in the ranking of the page Channels
     */
    public record Channels(
            List<Line<PlaceScans>> regions, List<Line<PlaceScans>> cities, List<Line<Diversion>> diversions) {

        int lines() {
            return regions.size() + cities.size() + diversions.size();
        }
    }

    /**
     * @param items the different items that were checked
     * @param outside the unsold items that were checked here, outside their partner's territory
     * @param opened the items that were opened here
     */
    public record PlaceScans(long checks, long items, long outside, long opened) {

        static final PlaceScans NONE = new PlaceScans(0, 0, 0);

        public PlaceScans(long checks, long items, long outside) {
            this(checks, items, outside, 0);
        }

        static PlaceScans ofOpened(long opened) {
            return new PlaceScans(0, 0, 0, opened);
        }

        PlaceScans plus(PlaceScans more) {
            return new PlaceScans(
                    checks + more.checks, items + more.items, outside + more.outside, opened + more.opened);
        }
    }

    /**
     * @param outside a partner's items that were checked outside its territory
     * @param percent their share among its items that were checked with a place
     * @param destinations the names of the places with most of them
     */
    public record Diversion(long outside, long percent, List<String> destinations) {

        static final Diversion NONE = new Diversion(0, 0, List.of());

        public String places(Texts text) {
            return String.join(text.say("alert.place-separator"), destinations);
        }
    }

    boolean isEmpty() {
        return products.isEmpty()
                && partners.isEmpty()
                && cases.stream().allMatch(line -> line.now() + line.before() == 0);
    }

    public String title(Texts text) {
        return text.say(complete ? "monthly.title" : "monthly.title-so-far", text.month(month));
    }

    public String summary(Texts text) {
        return text.say(
                "monthly.summary",
                total.now().checks(),
                total.before().checks(),
                total.now().rate().written(text),
                total.before().rate().written(text),
                cases.getFirst().now(),
                cases.getFirst().before());
    }

    /** The suspected partners in a sentence or two, with the largest of them. */
    public String diversionSummary(Texts text) {
        List<Line<Diversion>> all = channels.diversions();
        List<Line<Diversion>> present =
                all.stream().filter(line -> line.now().outside() > 0).toList();
        long before = all.stream().mapToLong(line -> line.before().outside()).sum();
        if (present.isEmpty()) {
            return text.say("monthly.no-diversion", before);
        }
        Line<Diversion> first = present.getFirst();
        return text.say(
                "monthly.diversion-summary",
                present.size(),
                present.stream().mapToLong(line -> line.now().outside()).sum(),
                before,
                first.name(),
                first.now().destinations().getFirst());
    }

    public String legend(Texts text) {
        return text.say("monthly.legend", text.month(month.minusMonths(1)), zone.getId());
    }

    public String fileName() {
        return "report-" + month + ".pdf";
    }
}
