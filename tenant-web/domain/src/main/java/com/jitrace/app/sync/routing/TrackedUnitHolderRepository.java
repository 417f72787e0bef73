package com.jitrace.app.sync.routing;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the tables {@code routed_unit_step} and {@code routed_unit} in the open database. */
@Dependent
class TrackedUnitHolderRepository {

    private final Session session;

    @Inject
    TrackedUnitHolderRepository(Session session) {
        this.session = session;
    }

    List<String> unitsInside(List<String> units) {
        return Sql.of("SELECT id FROM routed_unit WHERE inside IN (?)", units).texts(session);
    }

    void deleteAll(List<String> inner) {
        Sql.of("DELETE FROM routed_unit WHERE id IN (?)", inner).execute(session);
    }

    void insertAll(List<String> inner, String around) {
        Sql.insert(
                session,
                "INSERT INTO routed_unit (id, inside)",
                inner.stream().map(id -> List.of(id, around)).toList(),
                "");
    }

    void insertSteps(List<List<Object>> unitSteps) {
        Sql.insert(
                session,
                "INSERT INTO routed_unit_step (unit, leaf_index, act, author, to_party, entry, block_time)",
                unitSteps,
                "");
    }
}
