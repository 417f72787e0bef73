package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The plans that the operators offer, and which brand has which, in the control database. */
@Dependent
class LicencePlanRepository {

    private final Session session;

    @Inject
    LicencePlanRepository(Session session) {
        this.session = session;
    }

    List<LicencePlan> all() {
        return where(Sql.of("TRUE"));
    }

    Optional<LicencePlan> find(String id) {
        return where(Sql.of("id = ?", Sql.ascii(id))).stream().findFirst();
    }

    Optional<LicencePlan> ofBrand(OrganisationId brand) {
        return where(Sql.of("id IN (SELECT plan_id FROM customer_plan WHERE organisation_id = ?)", brand.value()))
                .stream()
                .findFirst();
    }

    void assignTo(LicencePlan plan, OrganisationId brand) {
        Sql.of("REPLACE INTO customer_plan (organisation_id, plan_id) VALUES (?, ?)", brand.value(), plan.id())
                .execute(session);
    }

    long countOthers(String name) {
        return Sql.of("SELECT COUNT(*) FROM licence_plan WHERE name <> ?", name).number(session);
    }

    /** A plan with this name keeps its id. */
    void store(String id, String name, long codes, long days, String price) {
        Sql.of(
                        "INSERT INTO licence_plan (id, name, codes, days, price) VALUES (?) ON DUPLICATE KEY UPDATE codes = VALUES(codes), days = VALUES(days), price = VALUES(price)",
                        List.of(id, name, codes, days, price))
                .execute(session);
    }

    boolean isAssigned(String id) {
        return Sql.of(
                                "SELECT COUNT(*) FROM customer_plan c JOIN organisation o ON o.id = c.organisation_id WHERE o.ended = 0 AND c.plan_id = ?",
                                id)
                        .number(session)
                > 0;
    }

    void delete(String id) {
        Sql.of("DELETE FROM licence_plan WHERE id = ?", id).execute(session);
    }

    void unassign(String brand) {
        Sql.of("DELETE FROM customer_plan WHERE organisation_id = ?", brand).execute(session);
    }

    private List<LicencePlan> where(Sql condition) {
        return Sql.of("SELECT id, name, codes, days, price FROM licence_plan WHERE ? ORDER BY codes, name", condition)
                .list(
                        session,
                        row -> new LicencePlan(
                                row.getString("id"),
                                row.getString("name"),
                                row.getLong("codes"),
                                row.getInt("days"),
                                row.getString("price")));
    }
}
