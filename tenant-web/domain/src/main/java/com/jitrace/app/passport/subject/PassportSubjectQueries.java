package com.jitrace.app.passport.subject;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class PassportSubjectQueries {

    private final Session session;

    @Inject
    PassportSubjectQueries(Session session) {
        this.session = session;
    }

    Optional<PassportSubject> model(OrganisationId brand, String gtin) {
        return Sql.of("SELECT p.id, p.name FROM product p JOIN rm_product c ON c.id = p.id WHERE p.gtin = ?", gtin)
                .list(
                        session,
                        row -> new PassportSubject(
                                brand,
                                row.getString("name"),
                                new ProductIdentifier(gtin, "", ""),
                                List.of(row.getString("id"))))
                .stream()
                .findFirst();
    }
}
