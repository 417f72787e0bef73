package com.jitrace.app.goods.adoption;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code serial_permit} in the open database. */
@Dependent
public class SerialAdoptionPermitRepository {

    private final Session session;

    @Inject
    SerialAdoptionPermitRepository(Session session) {
        this.session = session;
    }

    public List<SerialAdoptionPermit> all() {
        return Sql.of("SELECT * FROM serial_permit ORDER BY gtin").list(session, SerialAdoptionPermit.class);
    }

    Optional<SerialAdoptionPermit> find(String gtin) {
        return Sql.of("SELECT * FROM serial_permit WHERE gtin = ?", gtin).first(session, SerialAdoptionPermit.class);
    }

    /** Replaces an earlier permit. */
    void store(String gtin, boolean guessable, long partnerSerialsMax, String grantedBy) {
        Sql.of(
                        "REPLACE INTO serial_permit (gtin, guessable, partner_serials_max, granted_by) VALUES (?)",
                        List.of(gtin, guessable, partnerSerialsMax, grantedBy))
                .execute(session);
    }

    void delete(String gtin) {
        Sql.of("DELETE FROM serial_permit WHERE gtin = ?", gtin).execute(session);
    }
}
