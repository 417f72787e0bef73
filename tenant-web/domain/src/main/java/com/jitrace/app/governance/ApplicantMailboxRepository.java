package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code applicant_mailbox} in the open database. */
@Dependent
class ApplicantMailboxRepository {

    private final Session session;

    @Inject
    ApplicantMailboxRepository(Session session) {
        this.session = session;
    }

    void flush() {
        session.flush();
    }

    void insert(String applicationId, String address, String stored, String seal) {
        Sql.of(
                        "INSERT INTO applicant_mailbox (application_id, address, language, sealed_key) VALUES (?, ?, ?, ?)",
                        applicationId,
                        address,
                        stored,
                        seal)
                .execute(session);
    }

    void delete(String applicationId) {
        Sql.of("DELETE FROM applicant_mailbox WHERE application_id = ?", applicationId)
                .execute(session);
    }
}
