package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Keeps the sums of the channel map in step with checks and sightings, in the caller's transaction. Writers take turns by the lock of one row. Checks
 * that were stored without sums are added in portions; until a day or item has had its turn, its changes are left to that portion.
 */
final class ChannelMapTotalsRepository {
    private static final int PORTION_DAYS = 4;
    private static final int PORTION_ROWS = 10_000;
    private static final int ITEMS_PER_QUERY_MAX = 500;

    enum Stage {
        CLEARING,
        CHECKS,
        SIGHTINGS,
        COMPLETE
    }

    record Progress(Stage stage, int lastDay, BatchRef lastRef, int lastItem, long checksVersion) {
        boolean hasDay(int day) {
            return stage == Stage.CHECKS ? day <= lastDay : stage != Stage.CLEARING;
        }

        boolean hasItem(CheckHistoryRepository.Item item) {
            int order = item.ref().compareTo(lastRef);
            return stage == Stage.COMPLETE
                    || (stage == Stage.SIGHTINGS && (order < 0 || (order == 0 && item.index() <= lastItem)));
        }
    }

    private final Progress progress;
    private final Session session;
    private final ChannelMapTotalQueries channelMapTotalQueries;
    private final ChannelMapTotalChanges changes = new ChannelMapTotalChanges();
    private final Set<CheckHistoryRepository.Item> changingItems = new LinkedHashSet<>();
    private boolean checksChanged;

    /** Takes the lock. */
    ChannelMapTotalsRepository(ChannelMapTotalQueries channelMapTotalQueries, Session session) {
        this.channelMapTotalQueries = channelMapTotalQueries;
        this.session = session;
        this.progress = Sql.of("SELECT * FROM channel_sum_progress WHERE id = 1 FOR UPDATE")
                .first(session, Progress.class)
                .orElseThrow();
    }

    /** Call it for each change of {@code check_day}. */
    void count(ChannelMapTotalChanges.Checks checks, int sign) {
        checksChanged = true;
        if (progress.hasDay(checks.epochDay())) {
            changes.count(checks, sign);
        }
    }

    /** Runs a change of these rows of {@code check_day}. */
    void changeChecks(Sql condition, Runnable change) {
        checksChanged = true;
        checks(condition, " LOCK IN SHARE MODE").forEach(before -> count(before, -1));
        change.run();
        checks(condition, " LOCK IN SHARE MODE").forEach(after -> count(after, 1));
    }

    /** Call it before these items' sightings outside a territory change. */
    void willChange(Collection<CheckHistoryRepository.Item> items) {
        List<CheckHistoryRepository.Item> further = new ArrayList<>();
        for (CheckHistoryRepository.Item item : items) {
            if (progress.hasItem(item) && changingItems.add(item)) {
                further.add(item);
            }
        }
        countSightings(further, -1);
    }

    /** The same for the items of some rows of {@code item_sighting}. */
    void willChange(Sql sightings) {
        willChange(Sql.of("SELECT DISTINCT ref, item_index FROM item_sighting WHERE ? FOR UPDATE", sightings)
                .list(
                        session,
                        row -> new CheckHistoryRepository.Item(
                                new BatchRef(row.getString("ref")), row.getInt("item_index"))));
    }

    /** Call it once, after all changes. */
    void store() {
        countSightings(List.copyOf(changingItems), 1);
        Sql.insert(
                session,
                "INSERT INTO channel_sum (kind, days, first_day, name, amount, named)",
                changes.columns(),
                " ON DUPLICATE KEY UPDATE amount = amount + VALUES(amount), named = named + VALUES(named)");
        if (checksChanged) {
            advance(Sql.of("checks_version = checks_version + 1"));
        }
    }

    /** These reads lock, because the transaction's snapshot may be older than its turn. */
    private void countSightings(List<CheckHistoryRepository.Item> items, int sign) {
        for (int from = 0; from < items.size(); from += ITEMS_PER_QUERY_MAX) {
            List<Sql> keys = items.subList(from, Math.min(items.size(), from + ITEMS_PER_QUERY_MAX)).stream()
                    .map(item -> Sql.of("ref = ? AND item_index = ?", item.ref(), item.index()))
                    .toList();
            changes.count(sightings(Sql.joined(" OR ", keys), " LOCK IN SHARE MODE"), sign);
        }
    }

    private List<ChannelMapTotalChanges.Sighting> sightings(Sql items, String lock) {
        return Sql.of(
                        "SELECT ref, item_index, epoch_day, guessed, holder, place, origin, "
                                + CheckSightingRepository.AREA
                                + " AS area, " + CheckSightingRepository.ORIGIN_AREA
                                + " AS origin_area FROM item_sighting FORCE INDEX (PRIMARY) WHERE (?) AND concern = ?"
                                + lock,
                        items,
                        CheckConcern.OUTSIDE.name())
                .list(session, ChannelMapTotalChanges.Sighting.class);
    }

    private List<ChannelMapTotalChanges.Checks> checks(Sql condition, String lock) {
        return Sql.of(
                        "SELECT epoch_day, place, SUM(checks) AS checks, SUM(guessed) AS guessed FROM check_day FORCE INDEX (PRIMARY)"
                                + " WHERE checks > 0 AND ? GROUP BY epoch_day, place" + lock,
                        condition)
                .list(session, ChannelMapTotalChanges.Checks.class);
    }

    private boolean addNextPortion() {
        long version = channelMapTotalQueries.checksVersion();
        if (version != progress.checksVersion()) {
            advance(Sql.of(
                    "stage = ?, last_day = -1, last_ref = '', last_item = -1, checks_version = ?",
                    Stage.CLEARING.name(),
                    version));
            return false;
        }
        switch (progress.stage()) {
            case CLEARING -> {
                if (Sql.of("DELETE FROM channel_sum LIMIT ?", PORTION_ROWS).update(session) < PORTION_ROWS) {
                    advance(Stage.CHECKS);
                }
            }
            case CHECKS -> addDays();
            case SIGHTINGS -> addItems();
            case COMPLETE -> {}
        }
        store();
        return progress.stage() == Stage.COMPLETE;
    }

    private void addDays() {
        Sql.of("SELECT epoch_day FROM check_day WHERE epoch_day > ? ORDER BY epoch_day LIMIT 1", progress.lastDay())
                .first(session, row -> row.getInt("epoch_day"))
                .ifPresentOrElse(
                        first -> {
                            int last = first + PORTION_DAYS - 1;
                            checks(Sql.of("epoch_day BETWEEN ? AND ?", first, last), "")
                                    .forEach(one -> changes.count(one, 1));
                            advance(Sql.of("last_day = ?", last));
                        },
                        () -> advance(Stage.SIGHTINGS));
    }

    private void addItems() {
        Sql later = Sql.of(
                "ref > ? OR (ref = ? AND item_index > ?)", progress.lastRef(), progress.lastRef(), progress.lastItem());
        Sql.of(
                        "SELECT ref, item_index FROM item_sighting FORCE INDEX (PRIMARY) WHERE ? ORDER BY ref, item_index LIMIT 1 OFFSET ?",
                        later,
                        PORTION_ROWS)
                .first(
                        session,
                        row -> new CheckHistoryRepository.Item(
                                new BatchRef(row.getString("ref")), row.getInt("item_index")))
                .ifPresentOrElse(
                        last -> {
                            Sql portion = later.andIf(
                                    true,
                                    "ref < ? OR (ref = ? AND item_index <= ?)",
                                    last.ref(),
                                    last.ref(),
                                    last.index());
                            changes.count(sightings(portion, ""), 1);
                            advance(Sql.of("last_ref = ?, last_item = ?", last.ref(), last.index()));
                        },
                        () -> {
                            changes.count(sightings(later, ""), 1);
                            advance(Stage.COMPLETE);
                        });
    }

    private void advance(Stage next) {
        advance(Sql.of("stage = ?", next.name()));
    }

    private void advance(Sql columns) {
        Sql.of("UPDATE channel_sum_progress SET ? WHERE id = 1", columns).execute(session);
    }

    /** Holds what each {@link ChannelMapTotalsRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final ChannelMapTotalQueries channelMapTotalQueries;
        private final Session session;

        @Inject
        Factory(ChannelMapTotalQueries channelMapTotalQueries, Session session) {
            this.channelMapTotalQueries = channelMapTotalQueries;
            this.session = session;
        }

        ChannelMapTotalsRepository create() {
            return new ChannelMapTotalsRepository(channelMapTotalQueries, session);
        }

        /** Deletes some of the sums that begin before this day. */
        void forgetBefore(long day, int rowsMax) {
            Sql.of(
                            "DELETE FROM channel_sum WHERE kind IN (?) AND days IN (1, ?) AND first_day < ? LIMIT ?",
                            Stream.of(ChannelMapTotalKind.values())
                                    .map(ChannelMapTotalKind::name)
                                    .toList(),
                            ChannelMapTotalChanges.BLOCK_DAYS,
                            day,
                            rowsMax)
                    .execute(session);
        }

        /** Does the next portion, as the only work of its transaction; returns whether the sums were complete. */
        boolean addPortion() {
            return new ChannelMapTotalsRepository(channelMapTotalQueries, session).addNextPortion();
        }
    }
}
