package com.jitrace.app.channel.flow;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.consumer.scananalysis.ChannelMapTotalKind;
import com.jitrace.app.consumer.scananalysis.ChannelMapTotalQueries;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.CityCheckQueries;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Reads the sums for a filter, in the caller's transaction on a brand's database. The statements name their indexes, because the database otherwise
 * prefers one that fits the grouping and then looks up each row.
 */
@Dependent
public class FilteredCheckTotalQueries {
    private static final int TOP_PLACES_MAX = 3;
    private static final int SUSPECTED_FROM_TRIPS_ABROAD = 2;
    private static final String ITEM_COUNTS =
            "COUNT(DISTINCT ref, item_index) AS items, COUNT(DISTINCT ref, IF(guessed, NULL, item_index)) AS named_items";
    private static final String BY_REGION = "item_sighting FORCE INDEX (item_sighting_concern)";
    private static final String BY_CITY = "item_sighting FORCE INDEX (item_sighting_city)";
    private static final String OF_PARTNERS = "item_sighting FORCE INDEX (item_sighting_holder)";
    /** A page asks for the suspected partners again for each of its figures. */
    private static final QueryCache.Query<List<String>> SUSPECTED =
            new QueryCache.Query<>(ids -> 80 * ids.size(), "item_sighting", "alert");

    /**
     * The checks that a filter selects.
     *
     * @param lastDay days since 1970, UTC
     * @param usesKeptSums whether the sums that are kept as checks arrive are read; otherwise the checks and sightings are counted
     */
    public record Selection(ChannelMapFilter filter, long lastDay, boolean usesKeptSums) {
        /** Selects a period that may have ended. */
        public static Selection endingOn(ChannelMapFilter filter, long lastDay) {
            return new Selection(filter, lastDay, false);
        }

        long firstDay() {
            return lastDay - filter.days() + 1;
        }
    }

    /** The items outside a territory, those of them with a named place, how many count when each source has one voice, and when each case has too. */
    private record Voices(long voices, long items, long namedItems, long trips) {
        long repeatedItems() {
            return items - voices;
        }

        OutOfTerritoryItems counted() {
            return new OutOfTerritoryItems(voices, Math.min(voices, items - namedItems));
        }
    }

    private final ChannelMapTotalQueries channelMapTotalQueries;
    private final CityCheckQueries cityCheckQueries;
    private final Session session;
    private final QueryCache cache;

    @Inject
    FilteredCheckTotalQueries(
            ChannelMapTotalQueries channelMapTotalQueries,
            CityCheckQueries cityCheckQueries,
            Session session,
            QueryCache cache) {
        this.cache = cache;
        this.channelMapTotalQueries = channelMapTotalQueries;
        this.cityCheckQueries = cityCheckQueries;
        this.session = session;
    }

    /** Selects a period that ends today. Sums are kept only for all of the brand's goods and places together. */
    Selection untilToday(ChannelMapFilter filter, long today) {
        boolean all = filter.equals(new ChannelMapFilter(filter.days(), ProductId.NONE, "", ""));
        return new Selection(filter, today, all && channelMapTotalQueries.areUsable(today));
    }

    /** Returns the sums by region, the one with the most checks first. */
    public List<PlaceCheckTotal> places(Selection selection) {
        return sums(checksByRegion(selection), outside(selection, ChannelMapTotalKind.REGION, BY_REGION, "place"));
    }

    /** Returns the sums by city, the one with the most checks first. */
    public List<PlaceCheckTotal> cities(Selection selection) {
        Map<String, CheckCounts> checks = new HashMap<>(
                selection.filter().partner().isEmpty()
                        ? checksByRegion(selection)
                        : checks(selection, CheckSightingRepository.AREA));
        if (selection.filter().partner().isEmpty()) {
            cityCheckQueries
                    .byCity(ofFilter(selection))
                    .forEach((city, count) -> checks.put(city, new CheckCounts(count, count, 0)));
        }
        return sums(
                ofCities(checks, CheckCounts::plus),
                ofCities(
                        outside(selection, ChannelMapTotalKind.AREA, BY_CITY, CheckSightingRepository.AREA),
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

    List<DailyCheckTotals> days(Selection selection) {
        Map<String, OutOfTerritoryItems> outside = selection.usesKeptSums()
                ? items(channelMapTotalQueries.itemsByDay(selection.firstDay()))
                : outside(selection, BY_REGION, "epoch_day");
        Map<String, CheckCounts> checks =
                selection.usesKeptSums() ? checksByDay(selection.firstDay()) : checks(selection, "epoch_day");
        return LongStream.rangeClosed(selection.firstDay(), selection.lastDay())
                .mapToObj(day -> new DailyCheckTotals(
                        LocalDate.ofEpochDay(day),
                        checks.getOrDefault(Long.toString(day), CheckCounts.NONE),
                        outside.getOrDefault(Long.toString(day), OutOfTerritoryItems.NONE)))
                .toList();
    }

    List<OutOfTerritoryGoodsFlow> flows(Selection selection) {
        return toFlows(outside(selection, ChannelMapTotalKind.FLOW, BY_REGION, "CONCAT(origin, ' ', place)"));
    }

    List<OutOfTerritoryGoodsFlow> cityFlows(Selection selection) {
        return toFlows(outside(
                selection,
                ChannelMapTotalKind.AREA_FLOW,
                BY_CITY,
                "CONCAT(" + CheckSightingRepository.ORIGIN_AREA + ", ' ', " + CheckSightingRepository.AREA + ")"));
    }

    private static List<OutOfTerritoryGoodsFlow> toFlows(Map<String, OutOfTerritoryItems> byEnds) {
        return mostFirst(byEnds)
                .map(sum -> {
                    String[] ends = sum.getKey().split(" ", -1);
                    return new OutOfTerritoryGoodsFlow(ends[0], ends[1], sum.getValue());
                })
                .toList();
    }

    /** A ranking accuses, so it counts voices, goes by trips, and has only the suspected partners. */
    public List<PartnerDiversionRank> partners(Selection selection) {
        return ranks(selection, suspects(selection, BY_CITY, ofFilter(selection)), BY_CITY);
    }

    /** The first of {@link #partners}. No partner has more trips than items, so those with few items need no counting. */
    List<PartnerDiversionRank> leaders(Selection selection, int rowsMax) {
        if (!selection.usesKeptSums()) {
            return ranks(selection, first(suspects(selection, BY_CITY, ofFilter(selection)), rowsMax), BY_CITY);
        }
        List<Map.Entry<String, OutOfTerritoryItems>> byItems = mostFirst(
                        items(channelMapTotalQueries.byName(ChannelMapTotalKind.HOLDER, selection.firstDay())))
                .toList();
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
                    selection,
                    from > 2 * rowsMax ? BY_CITY : OF_PARTNERS,
                    ofFilter(selection).andIf(true, "holder IN (?)", next)));
            leading = first(leading, rowsMax);
        }
        return ranks(selection, leading, OF_PARTNERS);
    }

    private static Map<String, Voices> first(Map<String, Voices> voices, int rowsMax) {
        Map<String, Voices> first = new HashMap<>(voices);
        first.keySet()
                .retainAll(ranked(voices).limit(rowsMax).map(Map.Entry::getKey).toList());
        return first;
    }

    private Map<String, Voices> suspects(Selection selection, String index, Sql condition) {
        return voices(index, "holder", condition, isSuspected(selection.firstDay()));
    }

    private List<PartnerDiversionRank> ranks(Selection selection, Map<String, Voices> voices, String index) {
        Map<String, Long> placed = Sql.of(
                        "SELECT holder, COUNT(DISTINCT ref, item_index) FROM " + OF_PARTNERS
                                + " WHERE holder IN (?) AND place <> '' AND concern <> 'SOLD' AND ? GROUP BY holder",
                        voices.keySet(),
                        ofPeriodAndProduct(selection))
                .sums(session);
        Map<String, Map<String, OutOfTerritoryItems>> areas =
                areasOf(selection, voices.keySet().stream().map(PartyId::new).collect(Collectors.toSet()), index);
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
    private Map<String, Map<String, OutOfTerritoryItems>> areasOf(
            Selection selection, Set<PartyId> partners, String index) {
        Map<String, Map<String, OutOfTerritoryItems>> areas = new HashMap<>();
        voices(
                        index,
                        "CONCAT(holder, ' ', " + CheckSightingRepository.AREA + ")",
                        ofFilter(selection).andIf(true, "holder IN (?)", partners),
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

    OutOfTerritoryItems allOutside(Selection selection) {
        return outside(selection, ChannelMapTotalKind.ALL, BY_REGION, "concern").values().stream()
                .findFirst()
                .orElse(OutOfTerritoryItems.NONE);
    }

    /** The sums by day know no partner. A partner's checks are its sightings: one for each unsold item and place. */
    private Map<String, CheckCounts> checks(Selection selection, String key) {
        Sql query = selection.filter().partner().isEmpty()
                ? Sql.of(
                        "SELECT " + key
                                + " AS group_key, SUM(checks) AS all_checks, SUM(IF(place = '', 0, checks - guessed)) AS named_checks, SUM(guessed) AS guessed_checks"
                                + " FROM check_day IGNORE INDEX (check_day_place) WHERE checks > 0 AND ? GROUP BY 1",
                        ofFilter(selection))
                : Sql.of(
                        "SELECT " + key
                                + " AS group_key, COUNT(*) AS all_checks, SUM(1 - guessed) AS named_checks, SUM(guessed) AS guessed_checks FROM "
                                + OF_PARTNERS + " WHERE place <> '' AND concern <> 'SOLD' AND ? GROUP BY 1",
                        ofFilter(selection));
        return byKey(
                query,
                row -> new CheckCounts(
                        row.getLong("all_checks"), row.getLong("named_checks"), row.getLong("guessed_checks")));
    }

    private Map<String, CheckCounts> checksByRegion(Selection selection) {
        if (!selection.usesKeptSums()) {
            return checks(selection, "place");
        }
        Map<String, CheckCounts> checks = new HashMap<>();
        channelMapTotalQueries
                .byName(ChannelMapTotalKind.CHECKS, selection.firstDay())
                .forEach((place, sum) -> checks.put(
                        place, new CheckCounts(sum.all(), place.isEmpty() ? 0 : sum.named(), sum.all() - sum.named())));
        return checks;
    }

    private Map<String, CheckCounts> checksByDay(long firstDay) {
        return channelMapTotalQueries.checksByDay(firstDay).stream()
                .collect(Collectors.toMap(
                        day -> Long.toString(day.epochDay()),
                        day -> new CheckCounts(
                                day.checks(), day.notGuessed() - day.withoutPlace(), day.checks() - day.notGuessed())));
    }

    private Map<String, OutOfTerritoryItems> outside(
            Selection selection, ChannelMapTotalKind kind, String index, String key) {
        return selection.usesKeptSums()
                ? items(channelMapTotalQueries.byName(kind, selection.firstDay()))
                : outside(selection, index, key);
    }

    private static Map<String, OutOfTerritoryItems> items(Map<String, ChannelMapTotalQueries.Sum> sums) {
        return sums.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        sum -> new OutOfTerritoryItems(
                                sum.getValue().all(),
                                sum.getValue().all() - sum.getValue().named())));
    }

    private Map<String, OutOfTerritoryItems> outside(Selection selection, String index, String key) {
        return byKey(
                Sql.of(
                        "SELECT " + key + " AS group_key, " + ITEM_COUNTS + " FROM " + index
                                + " WHERE concern = ? AND ? GROUP BY 1",
                        CheckConcern.OUTSIDE.name(),
                        ofFilter(selection)),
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

    private static Sql ofFilter(Selection selection) {
        return ofPeriodAndProduct(selection)
                .andIf(
                        !selection.filter().partner().isEmpty(),
                        "holder = ?",
                        Sql.ascii(selection.filter().partner()))
                .andIf(
                        !selection.filter().place().isEmpty(),
                        "? IN (place, LEFT(place, 2))",
                        Sql.ascii(selection.filter().place()));
    }

    private static Sql ofPeriodAndProduct(Selection selection) {
        return Sql.of("epoch_day BETWEEN ? AND ?", selection.firstDay(), selection.lastDay())
                .andIf(
                        !selection.filter().product().isEmpty(),
                        "product_id = ?",
                        selection.filter().product());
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

    /**
     * Returns the partners that are suspected of diversion. Suspicion rests on the year up to this day (UTC), so that a month has the same
     * figure alone and in a chart.
     */
    public List<String> suspectedPartners(long lastDay) {
        return cache.get(SUSPECTED, List.of(lastDay), () -> List.copyOf(readSuspectedPartners(lastDay)));
    }

    private List<String> readSuspectedPartners(long lastDay) {
        long firstDay = lastDay - ChannelMapFilter.DAYS_MAX + 1;
        return Sql.of(
                        "SELECT holder FROM " + BY_CITY
                                + " WHERE concern = ? AND epoch_day BETWEEN ? AND ? GROUP BY holder HAVING ?",
                        CheckConcern.OUTSIDE.name(),
                        firstDay,
                        lastDay,
                        isSuspected(firstDay))
                .texts(session);
    }

    /**
     * The condition for a partner's group of sightings outside its territory. One source alone accuses nobody. Presents leave each city, so goods within
     * the country count only when they have raised an alert.
     */
    private Sql isSuspected(long firstDay) {
        List<String> accused = accusedPartners(
                        List.of(AlertKind.DIVERSION, AlertKind.SOLD_OUTSIDE_TERRITORY),
                        Duration.ofDays(firstDay).toMillis())
                .texts(session);
        return Sql.of(
                "NOT " + CheckSightingRepository.OF_ONE_SOURCE + " AND (COUNT(DISTINCT IF(abroad, "
                        + CheckSightingRepository.CASE_OR_ITEM + ", NULL)) >= ? OR holder IN (?))",
                SUSPECTED_FROM_TRIPS_ABROAD,
                accused);
    }

    /** A query for the partners that an alert of this kind names, if it is open or was changed since this time and not dismissed. */
    private static Sql accusedPartners(List<AlertKind> kinds, long since) {
        return Sql.of(
                "SELECT DISTINCT partner FROM alert WHERE kind IN (?) AND partner <> '' AND (closed_as = 0 OR changed_at >= ? AND decision NOT IN (?))",
                kinds.stream().map(AlertKind::name).toList(),
                since,
                List.of(Alert.ENDED, "EXPLAINED"));
    }
}
