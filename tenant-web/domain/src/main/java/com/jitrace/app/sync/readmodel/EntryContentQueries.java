package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Says which goods single entries name, in the open database. A leaf is an entry's index in the log. */
@Dependent
public class EntryContentQueries {

    /** Neighbouring parts, and the item that they were built into or taken out of. */
    public record Parts(BatchRef partRef, int partFirst, int partLast, BatchRef parentRef, int parentIndex) {}

    /** @param changedAt when the recall was set or lifted, in milliseconds since 1970 */
    public record RecallChange(String scope, String target, int firstIndex, int lastIndex, long changedAt) {}

    private final Session session;

    @Inject
    EntryContentQueries(Session session) {
        this.session = session;
    }

    public int countSteps(long leaf) {
        return Math.toIntExact(Sql.of("SELECT COUNT(*) FROM rm_event WHERE leaf_index = ?", leaf)
                .number(session));
    }

    public List<CountedPartsMovement> stockEvents(long leaf) {
        return session.createQuery(
                        "from CountedPartsMovement e where e.id.leafIndex = :leaf", CountedPartsMovement.class)
                .setParameter("leaf", leaf)
                .list();
    }

    /** Those that the entry builds in or takes out. */
    public List<Parts> parts(long leaf) {
        return Sql.of(
                        "SELECT part_ref, part_first, part_last, parent_ref, parent_index FROM rm_part WHERE ?",
                        isPartOf(leaf))
                .list(session, Parts.class);
    }

    /** Whether the organisation has issued all of the entry's parts, and the items that take them. */
    public boolean joinsOnlyOwnBatches(long leaf) {
        return Sql.of(
                                "SELECT COUNT(*) FROM rm_part WHERE ? AND (part_ref NOT IN (SELECT ref FROM rm_batch) OR parent_ref NOT IN (SELECT ref FROM rm_batch))",
                                isPartOf(leaf))
                        .number(session)
                == 0;
    }

    /** By way of the entry's items where parts are taken out, because only these columns have an index. */
    private Sql isPartOf(long leaf) {
        List<BatchRef> refs = Sql.of("SELECT DISTINCT ref FROM rm_event WHERE leaf_index = ?", leaf)
                .ids(session, BatchRef::new);
        return Sql.of("(leaf_index = ? OR out_leaf = ? AND part_ref IN (?))", leaf, leaf, refs);
    }

    public List<RecallChange> recallsSet(long leaf) {
        return Sql.of(
                        "SELECT scope, target, first_index, last_index, block_time AS changed_at FROM rm_recall WHERE leaf_index = ?",
                        leaf)
                .list(session, RecallChange.class);
    }

    public List<RecallChange> recallsLifted(long leaf) {
        return Sql.of(
                        "SELECT scope, target, first_index, last_index, lifted_at AS changed_at FROM rm_recall WHERE lifted_leaf = ?",
                        leaf)
                .list(session, RecallChange.class);
    }

    /** @param entries their names: batch id, colon, index in the batch */
    public List<ItemNumberRange> itemsMovedBy(List<String> entries) {
        return Sql.of("SELECT ref, first_index AS first, last_index AS last FROM rm_event WHERE entry IN (?)", entries)
                .list(session, ItemNumberRange.class);
    }

    /** A subquery for the units that these entries change or take items out of, with the column {@code unit}. */
    public static Sql unitsChangedBy(List<String> entries) {
        return Sql.of(
                "SELECT unit FROM rm_unit_event WHERE entry IN (?) UNION SELECT prior_unit FROM rm_event WHERE entry IN (?)",
                entries,
                entries);
    }
}
