package com.jitrace.app.supply.hold;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Queries on the holds in an organisation's database, in the caller's transaction. */
@Dependent
public class PartHoldRepository {

    public static final int ROWS_MAX = 500;

    private final Session session;

    @Inject
    PartHoldRepository(Session session) {
        this.session = session;
    }

    /** Holds in force on some of the items first…last of a batch, or on this lot ("" = none). */
    public List<PartHold> on(String lot, String ref, int first, int last) {
        return session.createQuery(
                        "from PartHold h where h.liftedAt = 0 and (h.scope = 'lot' and h.target = :lot"
                                + " or h.scope = 'items' and h.target = :ref"
                                + " and h.firstIndex <= :last and h.lastIndex >= :first) order by h.placedAt, h.id",
                        PartHold.class)
                .setParameter("lot", lot.isEmpty() ? "-" : lot)
                .setParameter("ref", ref)
                .setParameter("first", first)
                .setParameter("last", last)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    /** Every hold in force, newest first. */
    public List<PartHold> inForce(int offset) {
        return session.createQuery(
                        "from PartHold h where h.liftedAt = 0 order by h.placedAt desc, h.id", PartHold.class)
                .setFirstResult(offset)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    /** What is held of this batch, and every held lot; without a limit, because a missed hold would let a part in. */
    List<PartHold.Target> targets(String ref) {
        return targets(Sql.of("scope = 'lot' OR target = ?", ref));
    }

    private List<PartHold.Target> targets(Sql condition) {
        return Sql.of(
                        "SELECT scope, target, first_index, last_index FROM part_hold WHERE lifted_at = 0 AND (?)",
                        condition)
                .list(
                        session,
                        row -> new PartHold.Target(
                                row.getString("scope"),
                                row.getString("target"),
                                row.getInt("first_index"),
                                row.getInt("last_index")));
    }

    /** Without a limit, like the next two. */
    public List<PartHold.Target> allInForce() {
        return targets(Sql.of("TRUE"));
    }

    /** Those in force that one decision has placed with this one. */
    public List<PartHold.Target> placedWith(String id) {
        PartHold hold = session.find(PartHold.class, id);
        return targets(Sql.of(
                "placed_by = ? AND placed_at = ? AND reason = ?", hold.placedBy(), hold.placedAt(), hold.reason()));
    }

    /** Lifts those that were placed for a cause, and returns them. */
    public List<PartHold.Target> liftFor(String cause, long now) {
        List<PartHold.Target> held = targets(Sql.of("placed_by = ?", cause));
        Sql.of(
                        "UPDATE part_hold SET lifted_at = ?, lifted_by_name = placed_by_name WHERE placed_by = ? AND lifted_at = 0",
                        now,
                        cause)
                .execute(session);
        return held;
    }

    /** @param cause the id of a notice, scan or party, in place of an account */
    public void placeFor(String cause, Map<String, PartHold.Target> byId, String reason, long now) {
        List<List<Object>> rows = new ArrayList<>();
        byId.forEach((id, one) -> rows.add(
                List.of(id, one.scope(), one.target(), one.first(), one.last(), reason, cause, "JiTrace", now)));
        Sql.insert(
                session,
                "INSERT INTO part_hold (id, scope, target, first_index, last_index, reason, placed_by, placed_by_name, placed_at)",
                rows,
                "");
    }

    public Optional<PartHold> lock(String id) {
        return RowLocks.lock(session, PartHold.class, Sql.ascii(id));
    }

    public List<PartHold> everOn(String lot, String ref, int index) {
        return session.createQuery(
                        "from PartHold h where h.target in (:lot, :ref) and :index between h.firstIndex and h.lastIndex order by h.placedAt",
                        PartHold.class)
                .setParameter("lot", lot)
                .setParameter("ref", ref)
                .setParameter("index", index)
                .setMaxResults(PartHoldRepository.ROWS_MAX)
                .list();
    }

    public void add(PartHold hold) {
        session.persist(hold);
    }
}
