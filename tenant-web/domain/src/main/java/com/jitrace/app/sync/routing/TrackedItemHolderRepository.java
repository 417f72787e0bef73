package com.jitrace.app.sync.routing;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code routed_run} in the open database. */
@Dependent
class TrackedItemHolderRepository {

    private final Session session;

    @Inject
    TrackedItemHolderRepository(Session session) {
        this.session = session;
    }

    List<BatchItems> itemsInUnits(List<String> units) {
        return Sql.of("SELECT ref, first_index, last_index FROM routed_run WHERE unit IN (?)", units)
                .list(
                        session,
                        row -> new BatchItems(
                                row.getString("ref"),
                                IndexRanges.of(row.getInt("first_index"), row.getInt("last_index"))));
    }
}
