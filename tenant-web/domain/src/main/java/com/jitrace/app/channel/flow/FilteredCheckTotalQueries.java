package com.jitrace.app.channel.flow;

import com.jitrace.app.consumer.scananalysis.ChannelMapTotalKind;
import com.jitrace.app.consumer.scananalysis.ChannelMapTotalQueries;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.CityCheckQueries;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * The sums for one filter, in the caller's transaction on a brand's database. The statements name their indexes, because the database otherwise
 * prefers one that fits the grouping and then looks up each row.
 *
 * @param today days since 1970, UTC
 * @param kept the sums that are kept as checks arrive; without them it counts the checks and sightings
 */
public record FilteredCheckTotalQueries(
        CityCheckQueries cityCheckQueries,
        Session session,
        ChannelMapFilter filter,
        long today,
        Optional<ChannelMapTotalQueries> kept) {
    private static final int TOP_PLACES_MAX = 3;
    private static final String ITEM_COUNTS =
            "COUNT(DISTINCT ref, item_index) AS items, COUNT(DISTINCT ref, IF(guessed, NULL, item_index)) AS named_items";
    private static final String BY_REGION = "item_sighting FORCE INDEX (item_sighting_concern)";
    private static final String BY_CITY = "item_sighting FORCE INDEX (item_sighting_city)";
    private static final String OF_PARTNERS = "item_sighting FORCE INDEX (item_sighting_holder)";

    /** The items outside a territory, those of them with a named place, how many count when each source has one voice, and when each case has too. */
    private record Voices(long voices, long items, long namedItems, long trips) {
        long repeatedItems() {
            return items - voices;
        }

        OutOfTerritoryItems counted() {
            return new OutOfTerritoryItems(voices, Math.min(voices, items - namedItems));
        }
    }

    /** For a period that may have ended. */
    public FilteredCheckTotalQueries(
            CityCheckQueries cityCheckQueries, Session session, ChannelMapFilter filter, long lastDay) {
        this(cityCheckQueries, session, filter, lastDay, Optional.empty());
    }

    /** By region, the one with the most checks first. */
    public List<PlaceCheckTotal> places() {
        return sums(checksByRegion(), outside(ChannelMapTotalKind.REGION, BY_REGION, "place"));
    }

    /** The same by city. */
    public List<PlaceCheckTotal> cities() {
        Map<String, CheckCounts> checks =
                new HashMap<>(filter.partner().isEmpty() ? checksByRegion() : checks(CheckSightingRepository.AREA));
        if (filter.partner().isEmpty()) {
            cityCheckQueries
                    .byCity(ofFilter())
                    .forEach((city, count) -> checks.put(city, new CheckCounts(count, count, 0)));
        }
        return sums(
                ofCities(checks, CheckCounts::plus),
                ofCities(
                        outside(ChannelMapTotalKind.AREA, BY_CITY, CheckSightingRepository.AREA),
                        OutOfTerritoryItems::plus));
    }

    /** Adds counties to their cities, and leaves out the regions that are no city. */
    private static <T> Map<String, T> ofCities(Map<String, T> byArea, BinaryOperator<T> plus) {
        return byArea.entrySet().stream()
                .filter(sum -> AdministrativeDivisions.isCity(AdministrativeDivisions.city(sum.getKey())))
                .collect(
                        Collectors.toMap(sum -> AdministrativeDivisions.city(sum.getKey()), Map.Entry::getValue, plus));
    }

    private static List<PlaceCheckTotal> sums(
            Map<String, CheckCounts> checks, Map<String, OutOfTerritoryItems> outside) {
        return Stream.concat(checks.keySet().stream(), outside.keySet().stream())
                .distinct()
                .map(place -> new PlaceCheckTotal(
                        place,
                        checks.getOrDefault(place, CheckCounts.NONE),
                        outside.getOrDefault(place, OutOfTerritoryItems.NONE)))
                .sorted(Comparator.comparingLong(
                                (PlaceCheckTotal sum) -> -sum.checks().all())
                        .thenComparing(PlaceCheckTotal::place))
                .toList();
    }

    List<DailyCheckTotals> days() {
        Map<String, OutOfTerritoryItems> outside =
                kept.map(sums -> items(sums.itemsByDay())).orElseGet(() -> outside(BY_REGION, "epoch_day"));
        Map<String, CheckCounts> checks =
                kept.map(FilteredCheckTotalQueries::checksByDay).orElseGet(() -> checks("epoch_day"));
        return LongStream.rangeClosed(firstDay(), today)
                .mapToObj(day -> new DailyCheckTotals(
                        LocalDate.ofEpochDay(day),
                        checks.getOrDefault(Long.toString(day), CheckCounts.NONE),
                        outside.getOrDefault(Long.toString(day), OutOfTerritoryItems.NONE)))
                .toList();
    }

    List<OutOfTerritoryGoodsFlow> flows() {
        return flows(outside(ChannelMapTotalKind.FLOW, BY_REGION, "CONCAT(origin, ' ', place)"));
    }

    List<OutOfTerritoryGoodsFlow> cityFlows() {
        return flows(outside(
                ChannelMapTotalKind.AREA_FLOW,
                BY_CITY,
                "CONCAT(" + CheckSightingRepository.ORIGIN_AREA + ", ' ', " + CheckSightingRepository.AREA + ")"));
    }

    private static List<OutOfTerritoryGoodsFlow> flows(Map<String, OutOfTerritoryItems> byEnds) {
        return mostFirst(byEnds)
                .map(sum -> {
                    String[] ends = sum.getKey().split(" ", -1);
                    return new OutOfTerritoryGoodsFlow(ends[0], ends[1], sum.getValue());
                })
                .toList();
    }

    /** A ranking accuses, so it counts voices, goes by trips, and has only the partners that {@link DivertedItemQueries} suspects. */
    public List<PartnerDiversionRank> partners() {
        return ranks(suspects(BY_CITY, ofFilter()), BY_CITY);
    }

    /** The first of {@link #partners}. No partner has more trips than items, so those with few items need no counting. */
    List<PartnerDiversionRank> leaders(int rowsMax) {
        if (kept.isEmpty()) {
            return ranks(first(suspects(BY_CITY, ofFilter()), rowsMax), BY_CITY);
        }
        List<Map.Entry<String, OutOfTerritoryItems>> byItems =
                mostFirst(items(kept.get().byName(ChannelMapTotalKind.HOLDER))).toList();
        Map<String, Voices> leading = new HashMap<>();
        // twice as many each time, because few of many partners may be suspected
        for (int from = 0; from < byItems.size(); from = 2 * from + rowsMax) {
            long itemsMax = byItems.get(from).getValue().items();
            if (leading.size() == rowsMax && leading.values().stream().allMatch(one -> one.trips() > itemsMax)) {
                break;
            }
            List<String> next = byItems.stream()
                    .skip(from)
                    .limit((long) from + rowsMax)
                    .map(Map.Entry::getKey)
                    .toList();
            leading.putAll(suspects(
                    from > 2 * rowsMax ? BY_CITY : OF_PARTNERS, ofFilter().andIf(true, "holder IN (?)", next)));
            leading = first(leading, rowsMax);
        }
        return ranks(leading, OF_PARTNERS);
    }

    private static Map<String, Voices> first(Map<String, Voices> voices, int rowsMax) {
        Map<String, Voices> first = new HashMap<>(voices);
        first.keySet()
                .retainAll(ranked(voices).limit(rowsMax).map(Map.Entry::getKey).toList());
        return first;
    }

    private Map<String, Voices> suspects(String index, Sql condition) {
        return voices(index, "holder", condition, DivertedItemQueries.isSuspected(session, firstDay()));
    }

    private List<PartnerDiversionRank> ranks(Map<String, Voices> voices, String index) {
        Map<String, Long> placed = Sql.of(
                        "SELECT holder, COUNT(DISTINCT ref, item_index) FROM " + OF_PARTNERS
                                + " WHERE holder IN (?) AND place <> '' AND concern <> 'SOLD' AND ? GROUP BY holder",
                        voices.keySet(),
                        ofPeriodAndProduct())
                .sums(session);
        Map<String, Map<String, OutOfTerritoryItems>> areas = areasOf(voices.keySet(), index);
        Map<String, Long> alerts = Sql.of("SELECT partner, COUNT(*) FROM alert WHERE closed_as = 0 GROUP BY partner")
                .sums(session);
        Map<String, String> names = byKey(
                Sql.of("SELECT party_id AS group_key, name FROM partner WHERE party_id IN (?)", voices.keySet()),
                row -> row.getString("name"));
        return ranked(voices)
                .map(sum -> new PartnerDiversionRank(
                        sum.getKey(),
                        names.getOrDefault(sum.getKey(), sum.getKey()),
                        sum.getValue().counted(),
                        sum.getValue().trips(),
                        placed.getOrDefault(sum.getKey(), 0L) - sum.getValue().repeatedItems(),
                        top(areas.getOrDefault(sum.getKey(), Map.of()), AreaHierarchy::region),
                        top(areas.getOrDefault(sum.getKey(), Map.of()), area -> area),
                        alerts.getOrDefault(sum.getKey(), 0L)))
                .toList();
    }

    /** For each of these partners, its items by the city or region outside its territory. */
    private Map<String, Map<String, OutOfTerritoryItems>> areasOf(Set<String> partners, String index) {
        Map<String, Map<String, OutOfTerritoryItems>> areas = new HashMap<>();
        voices(
                        index,
                        "CONCAT(holder, ' ', " + CheckSightingRepository.AREA + ")",
                        ofFilter().andIf(true, "holder IN (?)", partners),
                        Sql.of("TRUE"))
                .forEach((key, voices) -> {
                    String[] parts = key.split(" ", -1);
                    areas.computeIfAbsent(parts[0], party -> new HashMap<>()).put(parts[1], voices.counted());
                });
        return areas;
    }

    private static List<String> top(Map<String, OutOfTerritoryItems> byArea, UnaryOperator<String> place) {
        return mostFirst(byArea.entrySet().stream()
                        .collect(Collectors.toMap(
                                sum -> place.apply(sum.getKey()), Map.Entry::getValue, OutOfTerritoryItems::plus)))
                .limit(TOP_PLACES_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }

    OutOfTerritoryItems allOutside() {
        return outside(ChannelMapTotalKind.ALL, BY_REGION, "concern").values().stream()
                .findFirst()
                .orElse(OutOfTerritoryItems.NONE);
    }

    /** The sums by day know no partner. A partner's checks are its sightings: one for each unsold item and place. */
    private Map<String, CheckCounts> checks(String key) {
        Sql query = filter.partner().isEmpty()
                ? Sql.of(
                        "SELECT " + key
                                + " AS group_key, SUM(checks) AS all_checks, SUM(IF(place = '', 0, checks - guessed)) AS named_checks, SUM(guessed) AS guessed_checks"
                                + " FROM check_day IGNORE INDEX (check_day_place) WHERE checks > 0 AND ? GROUP BY 1",
                        ofFilter())
                : Sql.of(
                        "SELECT " + key
                                + " AS group_key, COUNT(*) AS all_checks, SUM(1 - guessed) AS named_checks, SUM(guessed) AS guessed_checks FROM "
                                + OF_PARTNERS + " WHERE place <> '' AND concern <> 'SOLD' AND ? GROUP BY 1",
                        ofFilter());
        return byKey(
                query,
                row -> new CheckCounts(
                        row.getLong("all_checks"), row.getLong("named_checks"), row.getLong("guessed_checks")));
    }

    private Map<String, CheckCounts> checksByRegion() {
        if (kept.isEmpty()) {
            return checks("place");
        }
        Map<String, CheckCounts> checks = new HashMap<>();
        kept.get()
                .byName(ChannelMapTotalKind.CHECKS)
                .forEach((place, sum) -> checks.put(
                        place, new CheckCounts(sum.all(), place.isEmpty() ? 0 : sum.named(), sum.all() - sum.named())));
        return checks;
    }

    private static Map<String, CheckCounts> checksByDay(ChannelMapTotalQueries sums) {
        return sums.checksByDay().stream()
                .collect(Collectors.toMap(
                        day -> Long.toString(day.epochDay()),
                        day -> new CheckCounts(
                                day.checks(), day.notGuessed() - day.withoutPlace(), day.checks() - day.notGuessed())));
    }

    private Map<String, OutOfTerritoryItems> outside(ChannelMapTotalKind kind, String index, String key) {
        return kept.map(sums -> items(sums.byName(kind))).orElseGet(() -> outside(index, key));
    }

    private static Map<String, OutOfTerritoryItems> items(Map<String, ChannelMapTotalQueries.Sum> sums) {
        return sums.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        sum -> new OutOfTerritoryItems(
                                sum.getValue().all(),
                                sum.getValue().all() - sum.getValue().named())));
    }

    private Map<String, OutOfTerritoryItems> outside(String index, String key) {
        return byKey(
                Sql.of(
                        "SELECT " + key + " AS group_key, " + ITEM_COUNTS + " FROM " + index
                                + " WHERE concern = ? AND ? GROUP BY 1",
                        CheckConcern.OUTSIDE.name(),
                        ofFilter()),
                row -> new OutOfTerritoryItems(
                        row.getLong("items"), row.getLong("items") - row.getLong("named_items")));
    }

    private Map<String, Voices> voices(String index, String key, Sql condition, Sql having) {
        return byKey(
                Sql.of(
                        "SELECT " + key + " AS group_key, " + CheckSightingRepository.VOICES + " AS voices, "
                                + CheckSightingRepository.TRIPS + " AS trips, " + ITEM_COUNTS + " FROM " + index
                                + " WHERE concern = ? AND ? GROUP BY 1 HAVING ?",
                        CheckConcern.OUTSIDE.name(),
                        condition,
                        having),
                row -> new Voices(
                        row.getLong("voices"),
                        row.getLong("items"),
                        row.getLong("named_items"),
                        Math.min(row.getLong("voices"), row.getLong("trips"))));
    }

    private static Stream<Map.Entry<String, Voices>> ranked(Map<String, Voices> voices) {
        return voices.entrySet().stream()
                .sorted(Map.Entry.<String, Voices>comparingByValue(Comparator.comparingLong(Voices::trips)
                                .thenComparingLong(Voices::voices)
                                .reversed())
                        .thenComparing(Map.Entry::getKey));
    }

    private Sql ofFilter() {
        return ofPeriodAndProduct()
                .andIf(!filter.partner().isEmpty(), "holder = ?", Sql.ascii(filter.partner()))
                .andIf(!filter.place().isEmpty(), "? IN (place, LEFT(place, 2))", Sql.ascii(filter.place()));
    }

    private Sql ofPeriodAndProduct() {
        return Sql.of("epoch_day BETWEEN ? AND ?", firstDay(), today)
                .andIf(!filter.product().isEmpty(), "product_id = ?", Sql.ascii(filter.product()));
    }

    private long firstDay() {
        return today - filter.days() + 1;
    }

    private <T> Map<String, T> byKey(Sql query, Sql.RowReader<T> value) {
        return query.list(session, row -> Map.entry(row.getString("group_key"), value.read(row))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Stream<Map.Entry<String, OutOfTerritoryItems>> mostFirst(Map<String, OutOfTerritoryItems> sums) {
        return sums.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, OutOfTerritoryItems> sum) ->
                                -sum.getValue().items())
                        .thenComparing(Map.Entry::getKey));
    }

    /** Holds what each {@link FilteredCheckTotalQueries} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final ChannelMapTotalQueries.Factory channelSumQueriesFactory;
        private final CityCheckQueries cityCheckQueries;
        private final Session session;

        @Inject
        Factory(
                ChannelMapTotalQueries.Factory channelSumQueriesFactory,
                CityCheckQueries cityCheckQueries,
                Session session) {
            this.channelSumQueriesFactory = channelSumQueriesFactory;
            this.cityCheckQueries = cityCheckQueries;
            this.session = session;
        }

        public FilteredCheckTotalQueries create(ChannelMapFilter filter, long lastDay) {
            return new FilteredCheckTotalQueries(cityCheckQueries, session, filter, lastDay);
        }

        /** Sums are kept for all of the brand's goods and places. */
        FilteredCheckTotalQueries untilToday(ChannelMapFilter filter, long today) {
            boolean all = filter.equals(new ChannelMapFilter(filter.days(), "", "", ""));
            return new FilteredCheckTotalQueries(
                    cityCheckQueries,
                    session,
                    filter,
                    today,
                    all ? channelSumQueriesFactory.ifUsable(today - filter.days() + 1, today) : Optional.empty());
        }
    }
}
