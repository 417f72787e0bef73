package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.ZoneId;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code console_zone} in the open database. */
@Dependent
class TimeZoneSettingRepository {

    private final Session session;

    @Inject
    TimeZoneSettingRepository(Session session) {
        this.session = session;
    }

    Optional<ZoneId> find() {
        return Sql.of("SELECT zone FROM console_zone WHERE zone <> ''")
                .first(session, row -> ZoneId.of(row.getString("zone")));
    }

    /** Locks the table's only row, and makes it if it is missing. */
    void lock() {
        Sql.of("INSERT INTO console_zone (id, zone) VALUES (1, '') ON DUPLICATE KEY UPDATE id = id")
                .execute(session);
    }

    void setIfUnset(ZoneId zone) {
        Sql.of("UPDATE console_zone SET zone = ? WHERE zone = ''", zone.getId()).execute(session);
    }

    void store(String zone) {
        Sql.of("REPLACE INTO console_zone (id, zone) VALUES (1, ?)", zone).execute(session);
    }
}
