package com.jitrace.app.organisation.account;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Objects;
import org.hibernate.Session;

/** Reads and writes the table {@code mailbox} in the open database. */
@Dependent
public class MailboxRepository {

    private final Session session;

    @Inject
    MailboxRepository(Session session) {
        this.session = session;
    }

    /** The account's mailbox, or an empty one that is not stored. */
    public Mailbox findOrNew(String accountId) {
        return Objects.requireNonNullElseGet(session.find(Mailbox.class, accountId), () -> new Mailbox(accountId));
    }

    Mailbox findOrInsert(String accountId) {
        Mailbox box = findOrNew(accountId);
        session.persist(box);
        return box;
    }
}
