package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code epcis_storage} in the open database. */
@Dependent
class EpcisStorageRepository {

    private final Session session;

    @Inject
    EpcisStorageRepository(Session session) {
        this.session = session;
    }

    long charactersOf(OrganisationId brand) {
        Sql stored = Sql.of("SELECT SUM(stored_characters) FROM epcis_storage WHERE paying_brand = ?", brand.value());
        return stored.number(session);
    }

    void store(OrganisationId organisation, OrganisationId brand, long characters) {
        Sql.of(
                        "REPLACE INTO epcis_storage (organisation_id, paying_brand, stored_characters) VALUES (?)",
                        List.of(organisation.value(), brand.value(), characters))
                .execute(session);
    }
}
