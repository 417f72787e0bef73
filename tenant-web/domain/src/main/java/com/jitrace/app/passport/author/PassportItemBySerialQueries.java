package com.jitrace.app.passport.author;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds items by the serials that their parts or passports name. */
@Dependent
class PassportItemBySerialQueries {
    record NumberedItem(String serial, BatchRef ref, int itemIndex) {}

    private final Session session;

    @Inject
    PassportItemBySerialQueries(Session session) {
        this.session = session;
    }

    /** Returns the single parts whose makers gave them one of these serials. */
    List<NumberedItem> partsWithSerials(List<String> serials) {
        return Sql.of(
                        "SELECT serial, ref, first_index AS item_index FROM part_record WHERE serial IN (?) AND first_index = last_index",
                        serials)
                .list(session, NumberedItem.class);
    }

    /** Returns the items whose passport's newest version has one of these serials. */
    List<NumberedItem> passportsWithSerials(List<String> serials) {
        return Sql.of(
                        "SELECT serial, LEFT(subject, 5) AS ref, CAST(SUBSTRING(subject, 7) AS SIGNED) AS item_index FROM passport_version v WHERE serial IN (?)"
                                + " AND NOT EXISTS (SELECT 1 FROM passport_version n WHERE n.subject = v.subject AND n.written_at > v.written_at)",
                        serials)
                .list(session, NumberedItem.class);
    }
}
