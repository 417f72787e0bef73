package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The products of applicants, in the control database. */
@Dependent
class ApplicantProductRepository {

    private final Session session;

    @Inject
    ApplicantProductRepository(Session session) {
        this.session = session;
    }

    List<MinimalProductForm> findAll(String application) {
        return Sql.of("SELECT * FROM applicant_product WHERE application_id = ? ORDER BY name, gtin", application)
                .list(session, MinimalProductForm.class);
    }

    /** Locks the applicant's products, and counts those with another GTIN. */
    long lockAndCountOthers(String application, String gtin) {
        return Sql.of(
                        "SELECT COUNT(*) FROM applicant_product WHERE application_id = ? AND gtin <> ? FOR UPDATE",
                        application,
                        gtin)
                .number(session);
    }

    void store(String application, String gtin, ProductData sheet) {
        Sql.of(
                        "REPLACE INTO applicant_product (application_id, gtin, name, description) VALUES (?)",
                        List.of(application, gtin, sheet.name(), sheet.description()))
                .execute(session);
    }

    void delete(String application, String gtin) {
        Sql.of("DELETE FROM applicant_product WHERE application_id = ? AND gtin = ?", application, Sql.ascii(gtin))
                .execute(session);
    }
}
