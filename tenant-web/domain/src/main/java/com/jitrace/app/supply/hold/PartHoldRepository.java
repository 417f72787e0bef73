package com.jitrace.app.supply.hold;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The holds in the open database. The build checks the queries and writes the bean. */
public interface PartHoldRepository {

    int ROWS_MAX = 500;

    Session session();

    /** Holds in force on some of the items first…last of a batch, or on this lot ("" = none). */
    default List<PartHold> on(String lot, BatchRef ref, int first, int last) {
        return inForceOn(lot.isEmpty() ? "-" : lot, ref.value(), first, last)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    @HQL(
            "from PartHold where liftedAt = 0 and (scope = 'lot' and target = :lot or scope = 'items' and target = :ref and firstIndex <= :last and lastIndex >= :first) order by placedAt, id")
    SelectionQuery<PartHold> inForceOn(String lot, String ref, int first, int last);

    /** Every hold in force, newest first. */
    default List<PartHold> inForce(int offset) {
        return newestInForce().setFirstResult(offset).setMaxResults(ROWS_MAX).list();
    }

    @HQL("from PartHold where liftedAt = 0 order by placedAt desc, id")
    SelectionQuery<PartHold> newestInForce();

    /** Also the lifted ones, oldest first. */
    default List<PartHold> everOn(String lot, BatchRef ref, int index) {
        return covering(lot, ref.value(), index).setMaxResults(ROWS_MAX).list();
    }

    @HQL("from PartHold where target in (:lot, :ref) and :item between firstIndex and lastIndex order by placedAt")
    SelectionQuery<PartHold> covering(String lot, String ref, int item);

    /** What is held of this batch, and every held lot; without a limit, because a missed hold would let a part in. */
    default List<PartHold.Target> targets(BatchRef ref) {
        return targets(Sql.of("scope = 'lot' OR target = ?", ref));
    }

    private List<PartHold.Target> targets(Sql condition) {
        return Sql.of(
                        "SELECT scope, target, first_index, last_index FROM part_hold WHERE lifted_at = 0 AND (?)",
                        condition)
                .list(
                        session(),
                        row -> new PartHold.Target(
                                row.getString("scope"),
                                row.getString("target"),
                                row.getInt("first_index"),
                                row.getInt("last_index")));
    }

    /** Without a limit, like the next two. */
    default List<PartHold.Target> allInForce() {
        return targets(Sql.of("TRUE"));
    }

    /** Those in force that one decision has placed with this one. */
    default List<PartHold.Target> placedWith(String id) {
        PartHold hold = session().find(PartHold.class, id);
        return targets(Sql.of(
                "placed_by = ? AND placed_at = ? AND reason = ?", hold.placedBy(), hold.placedAt(), hold.reason()));
    }

    /** Also of a hold that was lifted. */
    default PartHold.Target target(String id) {
        return session().find(PartHold.class, id).target();
    }

    /** Those in force that were placed for a cause. */
    @HQL("from PartHold where liftedAt = 0 and placedBy = :cause")
    List<PartHold> inForceFor(String cause);

    /** Lifts those that were placed for a cause, and returns them. */
    default List<PartHold.Target> liftFor(String cause, long now) {
        List<PartHold.Target> held = targets(Sql.of("placed_by = ?", cause));
        Sql.of(
                        "UPDATE part_hold SET lifted_at = ?, lifted_by_name = placed_by_name WHERE placed_by = ? AND lifted_at = 0",
                        now,
                        cause)
                .execute(session());
        return held;
    }

    /** @param cause the id of a notice, scan or party, in place of an account */
    default void placeFor(String cause, Map<String, PartHold.Target> byId, String reason, long now) {
        List<List<Object>> rows = new ArrayList<>();
        byId.forEach((id, one) -> rows.add(
                List.of(id, one.scope(), one.target(), one.first(), one.last(), reason, cause, "JiTrace", now)));
        Sql.insert(
                session(),
                "INSERT INTO part_hold (id, scope, target, first_index, last_index, reason, placed_by, placed_by_name, placed_at)",
                rows,
                "");
    }

    default Optional<PartHold> lock(String id) {
        return RowLocks.lock(session(), PartHold.class, Sql.ascii(id));
    }

    default void add(PartHold hold) {
        session().persist(hold);
    }
}
