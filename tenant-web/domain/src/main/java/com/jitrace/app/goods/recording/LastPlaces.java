package com.jitrace.app.goods.recording;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Remembers where the signed-in person last recorded goods, so that forms can begin with it. */
@ApplicationScoped
public class LastPlaces {
    private final Databases databases;
    private final CurrentUser user;

    @Inject
    LastPlaces(Databases databases, CurrentUser user) {
        this.databases = databases;
        this.user = user;
    }

    public Optional<PlaceInput> last() {
        SignedIn who = user.required();
        return databases
                .of(
                        who.organisation(),
                        session -> Sql.of("SELECT region, city FROM last_place WHERE account_id = ?", who.accountId())
                                .list(session, row -> new PlaceInput(row.getString(1), row.getString(2))))
                .stream()
                .findFirst();
    }

    public void keep(PlaceInput place) {
        SignedIn who = user.required();
        databases.of(who.organisation(), session -> {
            Sql.of(
                            "REPLACE INTO last_place (account_id, region, city) VALUES (?, ?, ?)",
                            who.accountId(),
                            place.region(),
                            place.city())
                    .execute(session);
            return true;
        });
    }
}
