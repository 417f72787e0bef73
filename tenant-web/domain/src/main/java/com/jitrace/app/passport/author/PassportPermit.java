package com.jitrace.app.passport.author;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/**
 * What a partner may write, for the products of its authorisations.
 *
 * @param modelsAndLots whether also for those, and not only for single items
 */
public record PassportPermit(String party, String pack, List<String> fields, boolean modelsAndLots) {
    public static final List<String> EXPORTED_TABLES = List.of("passport_permit");

    static List<PassportPermit> where(Session session, Sql condition) {
        return Sql.of("SELECT party, pack, field_ids, models_and_lots FROM passport_permit WHERE ?", condition)
                .list(
                        session,
                        row -> new PassportPermit(
                                row.getString(1),
                                row.getString(2),
                                List.of(row.getString(3).split(" ", -1)),
                                row.getBoolean(4)));
    }

    public static void delete(Session session, Sql condition) {
        Sql.of("DELETE FROM passport_permit WHERE ?", condition).execute(session);
    }
}
