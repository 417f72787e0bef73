package com.jitrace.app.goods.recording;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code last_place} in the open database. */
@Dependent
class LastUserPlaceRepository {

    private final Session session;

    @Inject
    LastUserPlaceRepository(Session session) {
        this.session = session;
    }

    Optional<PlaceInput> find(String accountId) {
        return Sql.of("SELECT region, city FROM last_place WHERE account_id = ?", accountId)
                .first(session, row -> new PlaceInput(row.getString("region"), row.getString("city")));
    }

    void store(String accountId, PlaceInput place) {
        Sql.of(
                        "REPLACE INTO last_place (account_id, region, city) VALUES (?, ?, ?)",
                        accountId,
                        place.region(),
                        place.city())
                .execute(session);
    }
}
