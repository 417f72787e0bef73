package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class CaseQueries {
    record OpenAlert(long id, String subject) {}

    private final Session session;

    @Inject
    CaseQueries(Session session) {
        this.session = session;
    }

    Optional<OpenAlert> lockOpenAlert(String group) {
        return Sql.of(
                        "SELECT id, subject FROM alert WHERE kind = ? AND subject LIKE ? AND closed_as = 0 FOR UPDATE",
                        AlertKind.CONSUMER_REPORT.name(),
                        group + "%")
                .list(session, OpenAlert.class)
                .stream()
                .findFirst();
    }
}
