package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class EpcisHistoryQueries {

    private final Session session;

    @Inject
    EpcisHistoryQueries(Session session) {
        this.session = session;
    }

    List<Long> leavesAfter(long after) {
        return RecordedEntryQueries.after(after, FollowingRecords.ENTRIES_AT_ONCE_MAX)
                .list(session, row -> row.getLong(1));
    }

    void setLastLeaf(long last) {
        Sql.of("UPDATE epcis_counter SET last_leaf = ?", last).execute(session);
    }
}
