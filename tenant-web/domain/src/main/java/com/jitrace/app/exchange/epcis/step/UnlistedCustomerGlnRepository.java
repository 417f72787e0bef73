package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The GLNs of customers that record nothing and that no brand lists, in the caller's session. A shipment to one is recorded as a sale. */
@Dependent
public class UnlistedCustomerGlnRepository {
    public static final String TABLE = "epcis_customer";

    private final Session session;

    @Inject
    UnlistedCustomerGlnRepository(Session session) {
        this.session = session;
    }

    public List<String> all() {
        return Sql.of("SELECT gln FROM epcis_customer ORDER BY gln").texts(session);
    }

    public void add(List<String> glns) {
        Sql.insert(
                session,
                "REPLACE INTO epcis_customer (gln)",
                glns.stream().map(List::of).toList(),
                "");
    }

    public void remove(String gln) {
        Sql.of("DELETE FROM epcis_customer WHERE gln = ?", Sql.ascii(gln)).execute(session);
    }
}
