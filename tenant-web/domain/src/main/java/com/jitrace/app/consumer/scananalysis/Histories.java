package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The histories of a brand's items, in the caller's transaction on its database. */
public record Histories(Session session) {
    private static final List<String> COLUMNS = Stream.concat(
                    Stream.of(
                            "checks",
                            "regions",
                            "first_month",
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
                            "level"),
                    Stream.of(Cause.values()).map(Cause::column))
            .toList();

    /** The history with its points as of this time, in milliseconds since 1970. */
    public History of(String ref, int index, long now) {
        return read(ref, index, "").on(Duration.ofMillis(now).toDays());
    }

    /** Stores what the brand says about a code; the item's page follows at once. */
    public void mark(String ref, int index, CodeMark mark, long now) {
        store(ref, index, lock(ref, index).marked(mark, now));
    }

    /** The row is made first, because a lock on a missing row does not keep a second writer out. */
    History lock(String ref, int index) {
        Sql.of(
                        "INSERT INTO item_check_sum (ref, item_index, checks) VALUES (?, ?, 0) ON DUPLICATE KEY UPDATE checks = checks",
                        ref,
                        index)
                .execute(session);
        return read(ref, index, " FOR UPDATE");
    }

    void store(String ref, int index, History history) {
        Score score = history.score();
        List<Object> values = new ArrayList<>(List.of(
                history.checks(),
                String.join(" ", history.regions()),
                history.firstMonth(),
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
                score.level().name()));
        Stream.of(Cause.values()).forEach(cause -> values.add(score.points(cause)));
        Sql changes = Sql.of(String.join(" = ?, ", COLUMNS) + " = ?", values.toArray());
        Sql.of("UPDATE item_check_sum SET ? WHERE ref = ? AND item_index = ?", changes, ref, index)
                .execute(session);
    }

    private History read(String ref, int index, String lock) {
        return Sql.of("SELECT * FROM item_check_sum WHERE ref = ? AND item_index = ?" + lock, ref, index)
                .list(session, Histories::history)
                .stream()
                .findFirst()
                .orElse(History.NONE);
    }

    private static History history(ResultSet row) throws SQLException {
        Map<Cause, Double> points = new EnumMap<>(Cause.class);
        for (Cause cause : Cause.values()) {
            points.put(cause, row.getDouble(cause.column()));
        }
        Score score = new Score(
                points,
                new Score.Day(
                        row.getLong("epoch_day"),
                        row.getInt("day_checks"),
                        row.getDouble("day_points"),
                        row.getBoolean("day_has_region")),
                words(row.getString("scored_regions")),
                row.getInt("crowded_days"),
                row.getInt("second_claims"),
                Level.valueOf(row.getString("level")));
        return new History(
                row.getInt("checks"),
                words(row.getString("regions")),
                row.getString("first_month"),
                new History.SinceSale(row.getLong("sale_leaf"), row.getInt("checks_since_sale")),
                score,
                CodeMark.valueOf(row.getString("mark")),
                row.getLong("marked_at"));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }
}
