package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The histories of a brand's items, in the caller's transaction on its database. */
@Dependent
public class CheckHistoryRepository {
    private static final List<String> COLUMNS = Stream.concat(
                    Stream.of(
                            "checks",
                            "regions",
                            "first_month",
                            "first_day",
                            "sale_leaf",
                            "checks_since_sale",
                            "mark",
                            "marked_at",
                            "epoch_day",
                            "day_checks",
                            "day_points",
                            "day_has_region",
                            "scored_regions",
                            "crowded_days",
                            "second_claims",
                            "level",
                            "source_hashes"),
                    Stream.of(ScoreCause.values()).map(ScoreCause::column))
            .toList();

    record Item(BatchRef ref, int index) {}

    private final Session session;
    private final NewlyCheckedItemLogRepository newlyCheckedItemLogRepository;

    @Inject
    CheckHistoryRepository(Session session, NewlyCheckedItemLogRepository newlyCheckedItemLogRepository) {
        this.session = session;
        this.newlyCheckedItemLogRepository = newlyCheckedItemLogRepository;
    }

    /** The history with its points as of this time, in milliseconds since 1970. */
    public CheckHistory of(BatchRef ref, int index, long now) {
        return read(List.of(new Item(ref, index)), "")
                .getOrDefault(new Item(ref, index), CheckHistory.NONE)
                .on(Duration.ofMillis(now).toDays());
    }

    /** Stores what the brand says about a code; the item's page follows at once. */
    public void mark(BatchRef ref, int index, CodeCopyMark mark, long now) {
        Map<Item, CheckHistory> histories = lock(List.of(new Item(ref, index)));
        histories.replaceAll((item, history) -> history.marked(mark, now));
        store(histories);
    }

    /** The codes that the brand has marked as copied, by batch. */
    public Map<BatchRef, List<Integer>> copied(int codesMax) {
        return Sql.of("SELECT ref, item_index FROM item_check_sum WHERE mark = 'COPIED' LIMIT ?", codesMax)
                .list(session, row -> new Item(new BatchRef(row.getString("ref")), row.getInt("item_index")))
                .stream()
                .collect(Collectors.groupingBy(Item::ref, Collectors.mapping(Item::index, Collectors.toList())));
    }

    /** Which of so many items have a history, counted from the first. */
    BitSet among(BatchRef ref, int first, int count) {
        BitSet found = new BitSet();
        Sql.of(
                        "SELECT item_index FROM item_check_sum WHERE ref = ? AND item_index >= ? AND item_index < ?",
                        ref,
                        first,
                        first + count)
                .list(session, row -> row.getInt("item_index") - first)
                .forEach(found::set);
        return found;
    }

    /** The caller must store each of them. */
    Map<Item, CheckHistory> lock(List<Item> items) {

        newlyCheckedItemLogRepository.lock();
        Map<Item, CheckHistory> histories = read(items, " FOR UPDATE");
        List<Item> added =
                items.stream().filter(item -> !histories.containsKey(item)).toList();
        added.forEach(item -> histories.put(item, CheckHistory.NONE));
        newlyCheckedItemLogRepository.add(added);
        return histories;
    }

    void store(Map<Item, CheckHistory> locked) {
        Sql.insert(
                session,
                "INSERT INTO item_check_sum (ref, item_index, " + String.join(", ", COLUMNS) + ")",
                locked.entrySet().stream()
                        .map(one -> values(one.getKey(), one.getValue()))
                        .toList(),
                COLUMNS.stream()
                        .map(column -> column + " = VALUES(" + column + ")")
                        .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", "")));
    }

    private static List<Object> values(Item item, CheckHistory history) {
        SuspicionScore score = history.score();
        List<Object> values = new ArrayList<>(List.of(
                item.ref(),
                item.index(),
                history.checks(),
                String.join(" ", history.regions()),
                CheckHistory.month(history.firstCheck()),
                history.firstCheck(),
                history.sinceSale().saleLeaf(),
                history.sinceSale().checks(),
                history.mark().name(),
                history.markedAt(),
                score.day().epochDay(),
                score.day().checks(),
                score.day().points(),
                score.day().hasRegion(),
                String.join(" ", score.regions()),
                score.crowdedDays(),
                score.secondClaims(),
                score.level().name(),
                history.voices().text()));
        Stream.of(ScoreCause.values()).forEach(cause -> values.add(score.points(cause)));
        return values;
    }

    private Map<Item, CheckHistory> read(List<Item> items, String lock) {
        List<Sql> keys = items.stream()
                .map(item -> Sql.of("ref = ? AND item_index = ?", item.ref(), item.index()))
                .toList();
        Map<Item, CheckHistory> histories = new HashMap<>();
        Sql.of("SELECT * FROM item_check_sum FORCE INDEX (PRIMARY) WHERE ?" + lock, Sql.joined(" OR ", keys))
                .list(
                        session,
                        row -> Map.entry(
                                new Item(new BatchRef(row.getString("ref")), row.getInt("item_index")), history(row)))
                .forEach(one -> histories.put(one.getKey(), one.getValue()));
        return histories;
    }

    private static CheckHistory history(ResultSet row) throws SQLException {
        Map<ScoreCause, Double> points = new EnumMap<>(ScoreCause.class);
        for (ScoreCause cause : ScoreCause.values()) {
            points.put(cause, row.getDouble(cause.column()));
        }
        SuspicionScore score = new SuspicionScore(
                points,
                new SuspicionScore.Day(
                        row.getLong("epoch_day"),
                        row.getInt("day_checks"),
                        row.getDouble("day_points"),
                        row.getBoolean("day_has_region")),
                words(row.getString("scored_regions")),
                row.getInt("crowded_days"),
                row.getInt("second_claims"),
                SuspicionLevel.valueOf(row.getString("level")));
        return new CheckHistory(
                row.getInt("checks"),
                words(row.getString("regions")),
                row.getString(row.getString("first_day").isEmpty() ? "first_month" : "first_day"),
                new CheckHistory.SinceSale(row.getLong("sale_leaf"), row.getInt("checks_since_sale")),
                score,
                CodeCopyMark.valueOf(row.getString("mark")),
                row.getLong("marked_at"),
                SourceNetworkCheckCounts.parse(row.getString("source_hashes")));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    /** The places of an item's checks, also the guessed ones, the most frequent first. */
    public List<String> places(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT place FROM (SELECT region AS place, checks FROM item_check WHERE ref = ? AND item_index = ? UNION ALL"
                                + " SELECT place, checks FROM item_check_day WHERE ref = ? AND item_index = ? AND guessed) c"
                                + " WHERE place <> '' AND checks > 0 GROUP BY place ORDER BY SUM(checks) DESC, place",
                        ref,
                        index,
                        ref,
                        index)
                .texts(session);
    }

    /** How many of an item's checks were not the first of their day. One person seldom makes those. */
    public long furtherChecksOfDays(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT SUM(checks) - COUNT(DISTINCT epoch_day) FROM item_check_day WHERE ref = ? AND item_index = ? AND checks > 0",
                        ref,
                        index)
                .number(session);
    }
}
