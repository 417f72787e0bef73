package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code console_zone} in the open database. */
@Dependent
class ConsoleZoneRepository {

    private final Session session;

    @Inject
    ConsoleZoneRepository(Session session) {
        this.session = session;
    }

    void lock() {
        Sql.of("INSERT INTO console_zone (id, zone) VALUES (1, '') ON DUPLICATE KEY UPDATE id = id")
                .execute(session);
    }

    void setIfUnset(String region) {
        Sql.of(
                        "UPDATE console_zone SET zone = ? WHERE zone = ''",
                        TimeZones.of(region).getId())
                .execute(session);
    }

    void store(String zone) {
        Sql.of("REPLACE INTO console_zone (id, zone) VALUES (1, ?)", zone).execute(session);
    }
}
