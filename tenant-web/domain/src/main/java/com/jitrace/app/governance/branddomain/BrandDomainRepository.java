package com.jitrace.app.governance.branddomain;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The brands' own domains, in the control database. */
@Dependent
class BrandDomainRepository {

    private final Session session;

    @Inject
    BrandDomainRepository(Session session) {
        this.session = session;
    }

    List<BrandDomain> ofBrand(String brand) {
        return Sql.of("SELECT name, token, state FROM brand_domain WHERE organisation_id = ? ORDER BY name", brand)
                .list(
                        session,
                        row -> new BrandDomain(
                                row.getString("name"),
                                row.getString("token"),
                                BrandDomain.DomainState.valueOf(row.getString("state"))));
    }

    /** The same, and other changes of this brand's domains wait. It must be the transaction's first read. */
    List<BrandDomain> lockOfBrand(String brand) {
        Sql.of("SELECT id FROM organisation WHERE id = ? FOR UPDATE", brand).texts(session);
        return ofBrand(brand);
    }

    void moveTo(BrandDomain domain, String brand, BrandDomain.DomainState next) {
        Sql.of(
                        "UPDATE brand_domain SET state = ?, validated_name = name WHERE organisation_id = ? AND name = ?",
                        next.name(),
                        brand,
                        domain.name())
                .execute(session);
    }

    void delete(BrandDomain domain, String brand) {
        Sql.of("DELETE FROM brand_domain WHERE organisation_id = ? AND name = ?", brand, domain.name())
                .execute(session);
    }

    Map<String, ServedDomains.ServedDomain> served(BaseUrl platform) {
        return Sql.of(
                        "SELECT d.name, o.id, o.name AS brand_name, d.state <> 'VALIDATED' AS reached FROM brand_domain d JOIN organisation o ON o.id = d.organisation_id WHERE d.validated_name IS NOT NULL")
                .list(
                        session,
                        row -> new ServedDomains.ServedDomain(
                                row.getString("name"),
                                platform.withHost(row.getString("name")),
                                new OrganisationId(row.getString("id")),
                                row.getString("brand_name"),
                                row.getBoolean("reached")))
                .stream()
                .collect(Collectors.toUnmodifiableMap(ServedDomains.ServedDomain::name, domain -> domain));
    }

    void insert(String brand, String name, String token) {
        Sql.of(
                        "INSERT INTO brand_domain (organisation_id, name, token, state) VALUES (?, ?, ?, 'ADDED')",
                        brand,
                        name,
                        token)
                .execute(session);
    }

    boolean isValidated(String name) {
        return Sql.of("SELECT COUNT(*) FROM brand_domain WHERE validated_name = ?", name)
                        .number(session)
                > 0;
    }

    void markReached(String name) {
        Sql.of("UPDATE brand_domain SET state = 'REACHED' WHERE validated_name = ? AND state = 'VALIDATED'", name)
                .execute(session);
    }
}
