package com.jitrace.app.consumer.service;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code workshop} in the open database. */
@Dependent
class WorkshopRepository {

    private final Session session;

    @Inject
    WorkshopRepository(Session session) {
        this.session = session;
    }

    /** The condition for authorisations of a party that are in force. */
    static Sql inForce(Object party, long now) {
        return Sql.of("to_party = ? AND revoked_at = 0 AND ? BETWEEN from_time AND until_time", party, now);
    }

    List<AppointingWorkshops.WorkshopChoice> choices(long now) {
        return Sql.of("""
                SELECT p.party_id, p.name, w.party_id IS NOT NULL AS appointed, EXISTS (SELECT 1 FROM rm_authorisation WHERE ?) AS authorised
                FROM partner p LEFT JOIN workshop w ON w.party_id = p.party_id ORDER BY p.name""", inForce(Sql.of("p.party_id"), now))
                .list(
                        session,
                        row -> new AppointingWorkshops.WorkshopChoice(
                                row.getString("party_id"),
                                row.getString("name"),
                                row.getBoolean("appointed"),
                                row.getBoolean("authorised")));
    }

    long countWorkshopRights(WritingServiceBooks.OpenBook book, long now, IssuedItem item) {
        Sql rights = Sql.of(
                "SELECT COUNT(*) FROM workshop JOIN rm_authorisation ON to_party = party_id WHERE ? AND (products = '*' OR products LIKE ?)",
                inForce(book.party(), now),
                Sql.containing(item.productId()));
        return rights.number(session);
    }

    void withdrawEntry(String id) {
        Sql.of("UPDATE service_entry SET withdrawn = TRUE, words = '' WHERE id = ?", id)
                .execute(session);
    }
}
