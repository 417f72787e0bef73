package com.jitrace.app.goods.adoption;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * A brand's permission to adopt the serials of one product from EPCIS events and from its makers.
 *
 * @param partnerSerialsMax of all partners together, since the first
 * @param grantedBy the account in whose name their codes are issued
 */
public record SerialPermit(String gtin, boolean guessable, long partnerSerialsMax, String grantedBy) {
    public static List<SerialPermit> all(Session session) {
        return Sql.of("SELECT * FROM serial_permit ORDER BY gtin").list(session, SerialPermit.class);
    }

    static Optional<SerialPermit> of(Session session, String gtin) {
        return Sql.of("SELECT * FROM serial_permit WHERE gtin = ?", gtin).first(session, SerialPermit.class);
    }
}
