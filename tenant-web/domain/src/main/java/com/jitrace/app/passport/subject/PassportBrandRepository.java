package com.jitrace.app.passport.subject;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Which brands have passports for a GTIN. */
@Dependent
class PassportBrandRepository {

    private final Session session;

    @Inject
    PassportBrandRepository(Session session) {
        this.session = session;
    }

    List<String> brandsOf(String gtin) {
        return Sql.of("SELECT organisation_id FROM passport_brand WHERE gtin = ?", gtin)
                .texts(session);
    }

    void insertAll(List<List<String>> rows) {
        Sql.insert(
                session,
                "INSERT INTO passport_brand (gtin, organisation_id)",
                rows,
                " ON DUPLICATE KEY UPDATE gtin = gtin");
    }
}
