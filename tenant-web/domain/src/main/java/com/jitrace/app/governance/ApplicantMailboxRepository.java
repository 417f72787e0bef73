package com.jitrace.app.governance;

import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Where applicants get their mail, until the decision. */
@Dependent
class ApplicantMailboxRepository {

    /** @param sealedKey opens the page of the application */
    record Mailbox(MailRecipient to, String sealedKey) {}

    private final Session session;

    @Inject
    ApplicantMailboxRepository(Session session) {
        this.session = session;
    }

    void insert(String applicationId, MailRecipient to, String sealedKey) {
        // the row refers to the application, which may not be written yet
        session.flush();
        Sql.of(
                        "INSERT INTO applicant_mailbox (application_id, address, language, sealed_key) VALUES (?, ?, ?, ?)",
                        applicationId,
                        to.address(),
                        to.language().stored(),
                        sealedKey)
                .execute(session);
    }

    Optional<Mailbox> lock(String applicationId) {
        return Sql.of(
                        "SELECT address, language, sealed_key FROM applicant_mailbox WHERE application_id = ? FOR UPDATE",
                        applicationId)
                .first(
                        session,
                        row -> new Mailbox(
                                new MailRecipient(
                                        row.getString("address"), Language.ofStored(row.getString("language"))),
                                row.getString("sealed_key")));
    }

    void delete(String applicationId) {
        Sql.of("DELETE FROM applicant_mailbox WHERE application_id = ?", applicationId)
                .execute(session);
    }
}
