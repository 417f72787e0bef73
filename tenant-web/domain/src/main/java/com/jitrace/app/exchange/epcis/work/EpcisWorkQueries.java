package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds when the open database next has EPCIS work. */
@Dependent
class EpcisWorkQueries {
    private final Session session;
    private final List<EpcisTaskDueTimeQueries> sources;

    @Inject
    EpcisWorkQueries(Session session, @Any Instance<EpcisTaskDueTimeQueries> sources) {
        this.session = session;
        this.sources = sources.stream().toList();
    }

    long nextDueAt() {
        List<Sql> times = sources.stream()
                .flatMap(source -> source.dueTimes().stream())
                .map(time -> Sql.of("COALESCE((?), ?)", time, ScheduledTask.NEVER))
                .toList();
        return Sql.of("SELECT LEAST(?)", Sql.joined(", ", times)).number(session);
    }
}
