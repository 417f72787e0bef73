package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** The brands that no longer decide about lost keys, because they ended or their last licence did. */
@ApplicationScoped
class LeftBrands {
    private final Databases databases;
    private final Organisations organisations;
    private final Clock clock;

    @Inject
    LeftBrands(Databases databases, Organisations organisations, Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.clock = clock;
    }

    boolean made(OwnableItem item) {
        return hasNoLicence(item) || organisations.hasEnded(item.issued().brand());
    }

    private boolean hasNoLicence(OwnableItem item) {
        long lastEnd = databases.read(item.issued().brand(), Sql.of("SELECT MAX(until_time) FROM rm_licence")::number);
        return lastEnd > 0 && lastEnd < clock.millis();
    }

    /** Licences are stored in each brand's database; with this copy the operators' pages need not open them all. */
    void noteCase(OwnableItem item) {
        if (hasNoLicence(item)) {
            databases.control(session -> {
                Sql.of(
                                "UPDATE organisation SET lapsed_cases = 1 WHERE id = ?",
                                item.issued().brand().value())
                        .execute(session);
                return true;
            });
        }
    }

    /** Those that may have cases. */
    List<OrganisationId> withCases() {
        return databases.control(session -> Sql.of(
                        "SELECT id FROM organisation WHERE kind = 'BRAND' AND (ended = 1 OR lapsed_cases = 1)")
                .list(session, row -> new OrganisationId(row.getString(1))));
    }
}
