package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class AccountTables implements TableOwner {
    private static final Duration KEPT_AFTER_EXPIRY = Duration.ofDays(365);

    /** As long as the longest access that a key can give, which would work again without the row. */
    private static final Duration REVOKED_KEPT_AFTER_EXPIRY = Duration.ofDays(3650);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("account"),
                DatabaseTable.ofControlDatabase("account_reset")
                        .deletedAfter(SamePersonAccountFinder.COUNTED_FOR, "sponsored_at"),
                DatabaseTable.ofControlDatabase("api_key")
                        .withKey("hash")
                        .deletedAfter(KEPT_AFTER_EXPIRY, "expires_at", "revoked_at = 0")
                        .deletedAfter(REVOKED_KEPT_AFTER_EXPIRY, "expires_at"),
                DatabaseTable.ofControlDatabase("invitation")
                        // Keeps what isFree and renewFirst need: the invitations of operators, and of organisations
                        // without an account.
                        .deletedAfter(
                                KEPT_AFTER_EXPIRY,
                                "expires_at",
                                "roles NOT LIKE '%OPERATOR%' AND organisation_id IN (SELECT a.organisation_id FROM account a)")
                        .erasedAfter(Duration.ZERO, "expires_at", "address <> ''", "address = ''"),
                DatabaseTable.ofControlDatabase("mailbox")
                        .withKey("account_id")
                        .erasedAfter(Duration.ZERO, "wanted_until", "wanted <> ''", "wanted = ''"),
                DatabaseTable.ofOrganisation("security_event")
                        .exported()
                        .erasedAfter(
                                SecurityLog.PERSONAL_DATA_KEPT, "at", "erased = 0", SecurityEventRepository.ERASURE),
                DatabaseTable.ofOrganisation("security_head"),
                DatabaseTable.ofControlDatabase("support_grant"));
    }
}
