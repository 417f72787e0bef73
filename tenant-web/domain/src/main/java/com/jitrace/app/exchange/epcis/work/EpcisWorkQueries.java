package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class EpcisWorkQueries {

    private final Session session;

    @Inject
    EpcisWorkQueries(Session session) {
        this.session = session;
    }

    long nextDueAt(Instance<EpcisTask> tasks) {
        Sql first = Sql.of(
                "SELECT LEAST(?)",
                Sql.joined(
                        ", ",
                        tasks.stream()
                                .map(task -> Sql.of("COALESCE((?), ?)", task.dueAt(), Chore.NEVER))
                                .toList()));
        return first.number(session);
    }
}
