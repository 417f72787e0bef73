package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Objects;
import org.hibernate.Session;

/** Reads and writes the table {@code mailbox} in the open database. */
@Dependent
public class AccountMailSettingsRepository implements RestoredControlLinkOwner {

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

    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        Sql.of(
                        "UPDATE mailbox SET wanted = '', token_hash = '' WHERE account_id IN (SELECT id FROM account WHERE organisation_id = ?)",
                        organisation.value())
                .execute(session);
    }
}
