package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code validator_alert} of the control database. */
@Dependent
class ValidatorAlertRepository {
    private final Session session;

    @Inject
    ValidatorAlertRepository(Session session) {
        this.session = session;
    }

    List<ValidatorAlert> all() {
        return Sql.of("SELECT subject, signed_at, state, changed_at, told FROM validator_alert ORDER BY subject")
                .list(session, ValidatorAlert.class);
    }

    void addIfAbsent(String subject) {
        Sql.of(
                        "INSERT INTO validator_alert (subject, signed_at, state, changed_at, told)"
                                + " VALUES (?, 0, 'SIGNING', 0, TRUE) ON DUPLICATE KEY UPDATE subject = subject",
                        subject)
                .execute(session);
    }

    /** Changes nothing if another web node has changed the row since it was read. */
    void replace(ValidatorAlert read, ValidatorAlert next) {
        Sql.of(
                        "UPDATE validator_alert SET signed_at = ?, state = ?, changed_at = ?, told = ?"
                                + " WHERE subject = ? AND signed_at = ? AND changed_at = ?",
                        next.signedAt(),
                        next.state().name(),
                        next.changedAt(),
                        next.told(),
                        read.subject(),
                        read.signedAt(),
                        read.changedAt())
                .execute(session);
    }
}
