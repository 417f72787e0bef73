package com.jitrace.app.passport.subject;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the products that can have a passport, which are those on the chain. */
@Dependent
class PassportSubjectQueries {

    private final Session session;

    @Inject
    PassportSubjectQueries(Session session) {
        this.session = session;
    }

    Optional<PassportSubject> model(OrganisationId brand, String gtin) {
        return Sql.of(
                        "SELECT p.id, p.name FROM product p WHERE p.gtin = ? AND ?",
                        gtin,
                        ChainRecordStatusQueries.hasProduct(Sql.of("p.id")))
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
