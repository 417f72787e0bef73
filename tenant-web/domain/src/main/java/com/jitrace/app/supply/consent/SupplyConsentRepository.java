package com.jitrace.app.supply.consent;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;

/** The consents in the open database. The build checks the queries and writes the bean. */
interface SupplyConsentRepository {
    Session session();

    @HQL("from SupplyConsent where id = :id")
    Optional<SupplyConsent> find(String id);

    /** Each change begins with this. Any typed text is an id. */
    default Optional<SupplyConsent> lock(String id) {
        return RowLocks.lock(session(), SupplyConsent.class, Sql.ascii(id));
    }

    /** An existing one stays as it is. */
    default void add(PartyId party, ProductId productId, SupplyConsent.SupplyConsentState state, long now) {
        Sql.of(
                        "INSERT INTO supply_consent (id, party, product_id, state, supplied, changed_at) VALUES (?) ON DUPLICATE KEY UPDATE id = id",
                        List.of(SupplyConsent.idOf(party, productId), party, productId, state.name(), false, now))
                .execute(session());
    }

    @HQL("from SupplyConsent order by changedAt desc, id")
    List<SupplyConsent> newestFirst();

    @HQL("select count(*) from SupplyConsent where state in :states")
    long count(List<SupplyConsent.SupplyConsentState> states);
}
