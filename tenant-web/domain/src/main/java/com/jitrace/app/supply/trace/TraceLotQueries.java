package com.jitrace.app.supply.trace;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads the lots that a trace shows, in the open database. */
@Dependent
class TraceLotQueries {

    private final Session session;

    @Inject
    TraceLotQueries(Session session) {
        this.session = session;
    }

    /** The lots that the makers' records name; neighbouring parts may be of several. */
    String recordedLots(ItemNumberRange items, TraceStopReader.Told told) {
        return items.count() == 1 || told.records() == 0
                ? told.lot()
                : String.join(
                        ", ",
                        Sql.of(
                                        "SELECT DISTINCT lot FROM part_record WHERE ref = ? AND first_index <= ? AND last_index >= ? AND lot <> '' ORDER BY lot",
                                        items.ref(),
                                        items.last(),
                                        items.first())
                                .texts(session));
    }

    /** Entities that are read from now on are not searched for changes. */
    void readOnly() {
        session.setDefaultReadOnly(true);
    }
}
