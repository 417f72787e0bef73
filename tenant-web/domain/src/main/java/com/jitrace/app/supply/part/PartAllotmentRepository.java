package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code part_allotment} in the open database. */
@Dependent
public class PartAllotmentRepository {

    private final Session session;

    @Inject
    PartAllotmentRepository(Session session) {
        this.session = session;
    }

    List<Allotment> all() {
        return session.createQuery("from Allotment a order by a.productId, a.partyId", Allotment.class)
                .list();
    }

    List<Allotment> ofParty(String party) {
        return session.createQuery("from Allotment a where a.partyId = :party order by a.productId", Allotment.class)
                .setParameter("party", party)
                .list();
    }

    public Optional<Allotment> find(String party, String product) {
        return session.createQuery(
                        "from Allotment a where a.partyId = :party and a.productId = :product", Allotment.class)
                .setParameter("party", party)
                .setParameter("product", product)
                .uniqueResultOptional();
    }

    void insert(Allotment allotment) {
        session.persist(allotment);
    }

    /** False if the party has no allotment of the product. */
    public boolean lock(String party, String product) {
        return !Sql.of(
                        "SELECT id FROM part_allotment WHERE party_id = ? AND product_id = ? FOR UPDATE",
                        Sql.ascii(party),
                        Sql.ascii(product))
                .texts(session)
                .isEmpty();
    }
}
