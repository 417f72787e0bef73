package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hibernate.Session;

/** Reads and writes the table {@code shipped_unit} in the open database. */
@Dependent
class ShippedUnitRepository {

    private final Session session;

    @Inject
    ShippedUnitRepository(Session session) {
        this.session = session;
    }

    /** Stores the present contents of these units, of which the first is the shipped one. */
    void store(long leaf, List<String> units) {
        Sql.of("INSERT INTO shipped_unit (leaf_index, id, inside) VALUES (?, ?, '')", leaf, units.getFirst())
                .execute(session);
        if (units.size() > 1) {
            Sql.of(
                            "INSERT INTO shipped_unit (leaf_index, id, inside) SELECT ?, id, inside FROM routed_unit WHERE id IN (?)",
                            leaf,
                            units.subList(1, units.size()))
                    .execute(session);
        }
        Sql.of(
                        "INSERT INTO shipped_run (leaf_index, ref, first_index, last_index, unit) SELECT ?, ref, first_index, last_index, unit FROM routed_run WHERE unit IN (?)",
                        leaf,
                        units)
                .execute(session);
    }

    /** Empty when the addressee knows the unit already. */
    Optional<ShippedUnitSnapshot> read(long leaf) {
        Map<String, String> units = new TreeMap<>();
        Sql.of("SELECT id, inside FROM shipped_unit WHERE leaf_index = ?", leaf)
                .list(session, row -> Map.entry(row.getString("id"), row.getString("inside")))
                .forEach(unit -> units.put(unit.getKey(), unit.getValue()));
        if (units.isEmpty()) {
            return Optional.empty();
        }
        List<ShippedUnitSnapshot.Items> items = Sql.of(
                        "SELECT ref, first_index, last_index, unit FROM shipped_run WHERE leaf_index = ?", leaf)
                .list(
                        session,
                        row -> new ShippedUnitSnapshot.Items(
                                new BatchRef(row.getString("ref")),
                                new IndexSpan(row.getInt("first_index"), row.getInt("last_index")),
                                row.getString("unit")));
        List<ShippedUnitSnapshot.Step> steps = Sql.of(
                        "SELECT unit, leaf_index, act, author, to_party, entry, block_time FROM routed_unit_step WHERE unit IN (?) AND leaf_index < ?",
                        units.keySet(),
                        leaf)
                .list(
                        session,
                        row -> new ShippedUnitSnapshot.Step(
                                row.getString("unit"),
                                row.getLong("leaf_index"),
                                row.getString("act"),
                                row.getString("author"),
                                new PartyId(row.getString("to_party")),
                                row.getString("entry"),
                                row.getLong("block_time")));
        return Optional.of(new ShippedUnitSnapshot(units, items, steps));
    }
}
