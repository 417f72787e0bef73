package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.Session;

/**
 * Remembers which organisations may have unfinished work, so that nothing has to visit all of them. The mark is committed before an organisation's
 * database is used, and outlasts every transaction that began under it; so it survives a crash together with the work.
 */
@ApplicationScoped
public class UnfinishedWorkTracker {
    /** How often an organisation in use is looked at. */
    public static final Duration LOOK_EACH = Duration.ofSeconds(15);

    private static final Duration RENEWED_AFTER = Duration.ofSeconds(45);
    private static final Duration LASTS =
            RENEWED_AFTER.plusSeconds(Transaction.SECONDS_MAX).plus(LOOK_EACH);
    private static final int DUE_ROWS_MAX = 100;

    /** @param usedUntil no transaction that is known to the mark ends later; milliseconds since 1970 */
    public record Mark(OrganisationId organisation, long usedUntil) {
        /** Whether somebody may have worked for it within the last minute. */
        public boolean isInUse(long now) {
            return now < usedUntil - LASTS.minus(RENEWED_AFTER).minus(LOOK_EACH).toMillis();
        }
    }

    private final Databases databases;
    private final Clock clock;
    private final Map<OrganisationId, Long> notedAt = new ConcurrentHashMap<>();
    private final Session session;

    @Inject
    UnfinishedWorkTracker(Databases databases, Clock clock, Session session) {
        this.databases = databases;
        this.clock = clock;
        this.session = session;
    }

    void noteUse(OrganisationId organisation) {
        if (needsNote(organisation, clock.millis())) {
            databases.bookkeeping(() -> {
                noteUse(Set.of(organisation));
                return true;
            });
        }
    }

    /** Marks organisations in the caller's transaction on the control database. */
    public void noteUse(Set<OrganisationId> organisations) {
        long now = clock.millis();
        // sorted, so that two transactions lock the rows in the same order
        List<OrganisationId> unmarked = organisations.stream()
                .filter(one -> needsNote(one, now))
                .sorted(Comparator.comparing(OrganisationId::value))
                .toList();
        Sql.insert(
                session,
                "INSERT INTO organisation_activity (organisation_id, due_at, used_until)",
                unmarked.stream()
                        .map(one -> List.of(one.value(), now + LOOK_EACH.toMillis(), now + LASTS.toMillis()))
                        .toList(),
                " ON DUPLICATE KEY UPDATE due_at = LEAST(due_at, VALUES(due_at)), used_until = GREATEST(used_until, VALUES(used_until))");
        databases.afterCommit(() -> unmarked.forEach(one -> notedAt.put(one, now)));
    }

    private boolean needsNote(OrganisationId organisation, long now) {
        Long last = notedAt.get(organisation);
        return last == null || Math.abs(now - last) >= RENEWED_AFTER.toMillis();
    }

    /** Makes the organisations due that were in use when a node stopped. */
    public void resumeAfterStart() {
        long now = clock.millis();
        databases.inControlTransaction(() -> {
            Sql.of("UPDATE organisation_activity SET due_at = LEAST(due_at, ?) WHERE used_until > ?", now, now)
                    .execute(session);
            return true;
        });
    }

    /** Those whose database may have changed within the last few minutes. */
    public List<OrganisationId> recentlyUsedBrands() {
        return databases.readOnlyControl(() -> Sql.of(
                        "SELECT o.id FROM organisation_activity a JOIN organisation o ON o.id = a.organisation_id WHERE a.used_until > ? AND o.kind = ?",
                        clock.millis(),
                        Organisation.Kind.BRAND.name())
                .list(session, row -> new OrganisationId(row.getString("id"))));
    }

    /** Makes every organisation due. */
    static void markAll(Session control) {
        Sql.of(
                        "INSERT INTO organisation_activity (organisation_id, due_at, used_until) SELECT id, 0, 0 FROM organisation ON DUPLICATE KEY UPDATE due_at = 0")
                .execute(control);
    }

    /** Some of the organisations that are to be looked at now, the most recently used first. */
    public List<Mark> due(Set<OrganisationId> except) {
        Sql wanted = Sql.of("a.due_at <= ?", clock.millis())
                .andIf(
                        !except.isEmpty(),
                        "a.organisation_id NOT IN (?)",
                        except.stream().map(OrganisationId::value).toList())
                // after an upgrade all are due, and idle ones shall not fill the queue in front of those in use
                .andIf(except.size() >= DUE_ROWS_MAX, "a.used_until > ?", clock.millis());
        return databases.readOnlyControl(() -> Sql.of(
                        "SELECT a.organisation_id, a.used_until FROM organisation_activity a JOIN organisation o ON o.id = a.organisation_id WHERE ? ORDER BY a.used_until DESC LIMIT ?",
                        wanted,
                        DUE_ROWS_MAX)
                .list(
                        session,
                        row -> new Mark(
                                new OrganisationId(row.getString("organisation_id")), row.getLong("used_until"))));
    }

    /**
     * Stores when to look again. An organisation that was used meanwhile stays due.
     *
     * @param lookedAt when the look began
     * @param workAt when the look found its next work due; {@link Long#MAX_VALUE} for never
     */
    public void looked(Mark mark, long lookedAt, long workAt) {
        long whileMarked = mark.isInUse(lookedAt) ? lookedAt + LOOK_EACH.toMillis() : mark.usedUntil();
        long next = lookedAt < mark.usedUntil() ? Math.min(workAt, whileMarked) : workAt;
        Sql unchanged = Sql.of(
                "organisation_id = ? AND used_until = ?", mark.organisation().value(), mark.usedUntil());
        Sql change = next == Long.MAX_VALUE
                ? Sql.of("DELETE FROM organisation_activity WHERE ?", unchanged)
                : Sql.of("UPDATE organisation_activity SET due_at = ? WHERE ?", next, unchanged);
        databases.inControlTransaction(() -> {
            change.execute(session);
            return true;
        });
    }
}
