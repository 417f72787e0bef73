package com.jitrace.app.supply.hold;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/** Queries on the holds in an organisation's database, in the caller's transaction. */
public record Holds(Session session) {
    public static final int ROWS_MAX = 500;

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
        return Sql.of(
                        "SELECT scope, target, first_index, last_index FROM part_hold WHERE lifted_at = 0 AND (scope = 'lot' OR target = ?)",
                        ref)
                .list(
                        session,
                        row -> new PartHold.Target(row.getString(1), row.getString(2), row.getInt(3), row.getInt(4)));
    }
}
