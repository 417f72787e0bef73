package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.CodeDownload;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class PrintingQueries {

    private final Session session;

    @Inject
    PrintingQueries(Session session) {
        this.session = session;
    }

    void insertDownload(boolean isOwn, CodeDownload download, SignedIn who) {
        session.persist(isOwn ? download : download.byPartner(who.organisationName()));
    }

    static void flushOrders(PrintOrderRepository rows) {
        rows.session().flush();
    }

    List<Partners.Addressee> printers(long now) {
        return Sql.of(
                        "SELECT party_id, name FROM partner WHERE party_id IN (?) ORDER BY name",
                        PrintOrderRepository.authorisedParties(now))
                .list(session, row -> new Partners.Addressee(row.getString("party_id"), row.getString("name")));
    }
}
