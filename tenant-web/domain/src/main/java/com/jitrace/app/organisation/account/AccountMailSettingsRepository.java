package com.jitrace.app.organisation.account;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Objects;
import org.hibernate.Session;

/** Reads and writes the table {@code mailbox} in the open database. */
@Dependent
public class AccountMailSettingsRepository {

    private final Session session;

    @Inject
    AccountMailSettingsRepository(Session session) {
        this.session = session;
    }

    /** The account's mailbox, or an empty one that is not stored. */
    public AccountMailSettings findOrNew(String accountId) {
        return Objects.requireNonNullElseGet(
                session.find(AccountMailSettings.class, accountId), () -> new AccountMailSettings(accountId));
    }

    AccountMailSettings findOrInsert(String accountId) {
        AccountMailSettings box = findOrNew(accountId);
        session.persist(box);
        return box;
    }
}
