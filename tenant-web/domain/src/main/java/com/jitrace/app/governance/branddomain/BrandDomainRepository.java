package com.jitrace.app.governance.branddomain;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;

/** The brands' own domains, in the control database. */
interface BrandDomainRepository {
    Session session();

    @HQL("from BrandDomain d where d.id.organisationId = :brand order by d.id.name")
    List<BrandDomain> ofBrand(String brand);

    /** The same, and other changes of this brand's domains wait. It must be the transaction's first read. */
    default List<BrandDomain> lockOfBrand(String brand) {
        Sql.of("SELECT id FROM organisation WHERE id = ? FOR UPDATE", brand).texts(session());
        return ofBrand(brand);
    }

    default void add(BrandDomain domain) {
        session().persist(domain);
    }

    default void delete(BrandDomain domain) {
        session().remove(domain);
    }

    /** Whether any brand has validated the name. */
    @HQL("select count(*) > 0 from BrandDomain where validatedName = :name")
    boolean isValidated(String name);

    /** Needs no lock, because it moves only a domain that is still in the state before. */
    @HQL("update BrandDomain set state = 'REACHED' where validatedName = :name and state = 'VALIDATED'")
    void markReached(String name);

    default Map<String, ServedDomainCache.ServedDomain> served(BaseUrl platform) {
        return Sql.of(
                        "SELECT d.name, o.id, o.name AS brand_name, d.state <> 'VALIDATED' AS reached FROM brand_domain d JOIN organisation o ON o.id = d.organisation_id WHERE d.validated_name IS NOT NULL")
                .list(
                        session(),
                        row -> new ServedDomainCache.ServedDomain(
                                row.getString("name"),
                                platform.withHost(row.getString("name")),
                                new OrganisationId(row.getString("id")),
                                row.getString("brand_name"),
                                row.getBoolean("reached")))
                .stream()
                .collect(Collectors.toUnmodifiableMap(ServedDomainCache.ServedDomain::name, domain -> domain));
    }
}
