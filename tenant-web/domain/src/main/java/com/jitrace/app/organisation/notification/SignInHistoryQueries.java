package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Compares a sign-in with the account's earlier ones in the security log. */
@Dependent
class SignInHistoryQueries {
    private static final int SIGN_INS_COMPARED_MAX = 200;

    private final Session session;

    @Inject
    SignInHistoryQueries(Session session) {
        this.session = session;
    }

    boolean isFromNewNet(SecurityEvent entry) {
        List<String> known = Sql.of(
                        "SELECT address FROM security_event WHERE account_id = ? AND kind = 'SIGN_IN' AND address <> '' AND id < ? ORDER BY at DESC LIMIT ?",
                        entry.accountId(),
                        entry.id(),
                        SIGN_INS_COMPARED_MAX)
                .list(session, row -> new RequestOrigin(row.getString("address")).net());
        return !known.isEmpty() && !known.contains(new RequestOrigin(entry.address()).net());
    }
}
