package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads the sums of the channel map for a period that ends today, in the caller's transaction on the brand's database. */
@Dependent
public class ChannelMapTotalQueries {
    /** @param named those whose place was not guessed */
    public record Sum(long all, long named) {}

    /** The checks of a day, with those that have no place. */
    public record DayChecks(long epochDay, long checks, long notGuessed, long withoutPlace) {}

    private static final Sql CHECKS_VERSION = QueryCache.versionOf("check_day");

    private final Session session;

    @Inject
    ChannelMapTotalQueries(Session session) {
        this.session = session;
    }

    /** False while the sums are being made, and if a server with a faster clock has counted a later day. */
    public boolean areUsable(long today) {
        Sql later = Sql.of(
                "SELECT EXISTS (SELECT 1 FROM channel_sum WHERE kind IN (?) AND days = 1 AND first_day > ?)",
                List.of(ChannelMapTotalKind.CHECKS.name(), ChannelMapTotalKind.DAY.name()),
                today);
        return areComplete() && later.number(session) == 0;
    }

    ScheduledTask.Schedule untilComplete() {
        return look -> areComplete() ? ScheduledTask.NEVER : look.now();
    }

    long checksVersion() {
        return CHECKS_VERSION.number(session);
    }

    private boolean areComplete() {
        return Sql.of(
                                "SELECT COUNT(*) FROM channel_sum_progress WHERE stage = 'COMPLETE' AND checks_version = (?)",
                                CHECKS_VERSION)
                        .number(session)
                > 0;
    }

    /** Returns the sums above 0, by their name. */
    public Map<String, Sum> byName(ChannelMapTotalKind kind, long firstDay) {
        long firstBlock = Math.ceilDiv(firstDay, ChannelMapTotalChanges.BLOCK_DAYS) * ChannelMapTotalChanges.BLOCK_DAYS;
        return sums(Sql.of(
                "SELECT name, SUM(amount) AS all_count, SUM(named) AS named_count FROM channel_sum WHERE kind = ?"
                        + " AND ((days = 1 AND first_day >= ? AND first_day < ?) OR (days = ? AND first_day >= ?))"
                        + " GROUP BY name HAVING SUM(amount) > 0",
                kind.name(),
                firstDay,
                firstBlock,
                ChannelMapTotalChanges.BLOCK_DAYS,
                firstBlock));
    }

    /** The items outside their territory, by the day since 1970. */
    public Map<String, Sum> itemsByDay(long firstDay) {
        return sums(Sql.of(
                "SELECT first_day AS name, amount AS all_count, named AS named_count FROM channel_sum WHERE ?",
                ofDays(ChannelMapTotalKind.DAY, firstDay)));
    }

    public List<DayChecks> checksByDay(long firstDay) {
        return Sql.of(
                        "SELECT first_day AS epoch_day, SUM(amount) AS checks, SUM(named) AS not_guessed,"
                                + " SUM(IF(name = '', named, 0)) AS without_place FROM channel_sum WHERE ? GROUP BY first_day",
                        ofDays(ChannelMapTotalKind.CHECKS, firstDay))
                .list(session, DayChecks.class);
    }

    private static Sql ofDays(ChannelMapTotalKind kind, long firstDay) {
        return Sql.of("kind = ? AND days = 1 AND first_day >= ?", kind.name(), firstDay);
    }

    private Map<String, Sum> sums(Sql query) {
        return query
                .list(
                        session,
                        row -> Map.entry(
                                row.getString("name"), new Sum(row.getLong("all_count"), row.getLong("named_count"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
