package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The brands' open requests for a licence, in the control database. */
@Dependent
class LicenceRequestRepository {
    private static final String QUERY = """
        SELECT o.id, o.name, r.plan_id, r.codes, r.days, r.asked_by, r.asked_at,
          EXISTS (SELECT 1 FROM proposal p WHERE p.kind = 'LICENCE' AND p.created_at >= r.asked_at AND INSTR(p.content, o.id) > 0
            AND (p.state IN ('READY', 'SENT') OR p.state = 'OPEN' AND p.expires_at >= ?)) AS proposed
        FROM licence_request r JOIN organisation o ON o.id = r.organisation_id WHERE o.ended = 0 AND ? ORDER BY r.asked_at, o.name""";

    private final Session session;

    @Inject
    LicenceRequestRepository(Session session) {
        this.session = session;
    }

    List<PendingLicenceRequest> all(long now) {
        return where(now, Sql.of("TRUE"));
    }

    Optional<PendingLicenceRequest> ofBrand(OrganisationId brand, long now) {
        return where(now, Sql.of("o.id = ?", brand.value())).stream().findFirst();
    }

    /** Opens a request for this plan; false if the brand has one. */
    boolean open(OrganisationId brand, LicencePlan plan, SignedInUser by, long now) {
        Sql.of("SELECT id FROM organisation WHERE id = ? FOR UPDATE", brand.value())
                .texts(session);
        if (Sql.of("SELECT COUNT(*) FROM licence_request WHERE organisation_id = ?", brand.value())
                        .number(session)
                > 0) {
            return false;
        }
        Sql.of(
                        "INSERT INTO licence_request (organisation_id, plan_id, codes, days, asked_by, asked_at) VALUES (?)",
                        List.of(brand.value(), plan.id(), plan.codes(), plan.days(), by.displayName(), now))
                .execute(session);
        return true;
    }

    void close(PendingLicenceRequest request) {
        Sql.of(
                        "DELETE FROM licence_request WHERE organisation_id = ? AND asked_at = ?",
                        request.brand(),
                        request.askedAt())
                .execute(session);
    }

    private List<PendingLicenceRequest> where(long now, Sql condition) {
        return Sql.of(QUERY, now, condition)
                .list(
                        session,
                        row -> new PendingLicenceRequest(
                                row.getString("id"),
                                row.getString("name"),
                                row.getString("plan_id"),
                                row.getLong("codes"),
                                row.getInt("days"),
                                row.getString("asked_by"),
                                row.getLong("asked_at"),
                                row.getBoolean("proposed")));
    }
}
