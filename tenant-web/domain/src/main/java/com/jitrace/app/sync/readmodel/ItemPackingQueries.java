package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** The units in which the items {@code first} to {@code last} of a batch are packed, and those in which they were shipped. */
@Dependent
public class ItemPackingQueries {
    private final ItemRunRepository itemRunRepository;

    @Inject
    ItemPackingQueries(ItemRunRepository itemRunRepository) {
        this.itemRunRepository = itemRunRepository;
    }

    /** The runs that are in a unit now. */
    public List<ItemStateRun> packedRuns(BatchRef ref, int first, int last) {
        return itemRunRepository.unmarkedWhere(packed(ref, first, last)).stream()
                .map(ItemRun::run)
                .toList();
    }

    /** The rows {@code id, inside} of the units of those runs. */
    public static Sql presentUnits(BatchRef ref, int first, int last) {
        return Sql.of(
                "SELECT u.id, u.inside FROM rm_run r JOIN rm_unit u ON u.id = r.unit WHERE ?",
                packed(ref, first, last));
    }

    /** The rows {@code leaf_index, entry, author, shipped_at, first_index, last_index, prior_unit, via_unit} of the shipments to a party. */
    public static Sql shipmentsTo(PartyId party, BatchRef ref, int first, int last) {
        return Sql.of("""
                SELECT leaf_index, entry, author, IF(captured_at > 0, captured_at, block_time) AS shipped_at, first_index, last_index, prior_unit, via_unit
                FROM rm_event WHERE ref = ? AND act = 'ship' AND first_index <= ? AND last_index >= ? AND to_party = ?""", ref, last, first, party);
    }

    private static Sql packed(BatchRef ref, int first, int last) {
        return Sql.of("r.ref = ? AND r.first_index <= ? AND r.last_index >= ? AND r.unit <> ''", ref, last, first);
    }
}
