package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Remembers the last warnings about its licences that a brand was sent. */
@Dependent
class LicenceWarningRepository {
    /** What runs out. */
    enum Shortage {
        TIME("time_warning"),
        CODES("codes_warning");

        private final String column;

        Shortage(String column) {
            this.column = column;
        }
    }

    private final Session session;

    @Inject
    LicenceWarningRepository(Session session) {
        this.session = session;
    }

    boolean isLastWarning(Shortage shortage, String key) {
        return Sql.of("SELECT " + shortage.column + " FROM customer_state")
                .texts(session)
                .contains(key);
    }

    void storeWarning(Shortage shortage, String key) {
        Sql.of("UPDATE customer_state SET " + shortage.column + " = ?", key).execute(session);
    }

    void suspend(BrandSuspension suspension) {
        Sql.of(
                        "UPDATE customer_state SET suspended_at = ?, suspension_reason = ?",
                        suspension.since(),
                        suspension.reason())
                .execute(session);
    }

    void resume() {
        suspend(new BrandSuspension(0, ""));
    }
}
