package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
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

    List<CodeAllotment> all() {
        return session.createQuery("from CodeAllotment a order by a.productId, a.partyId", CodeAllotment.class)
                .list();
    }

    List<CodeAllotment> ofParty(PartyId party) {
        return session.createQuery(
                        "from CodeAllotment a where a.partyId = :party order by a.productId", CodeAllotment.class)
                .setParameter("party", Sql.ascii(party))
                .list();
    }

    public Optional<CodeAllotment> find(PartyId party, ProductId product) {
        return session.createQuery(
                        "from CodeAllotment a where a.partyId = :party and a.productId = :product", CodeAllotment.class)
                .setParameter("party", Sql.ascii(party))
                .setParameter("product", Sql.ascii(product))
                .uniqueResultOptional();
    }

    void insert(CodeAllotment allotment) {
        session.persist(allotment);
    }

    /** False if the party has no allotment of the product. */
    public boolean lock(PartyId party, ProductId product) {
        return !Sql.of("SELECT id FROM part_allotment WHERE party_id = ? AND product_id = ? FOR UPDATE", party, product)
                .texts(session)
                .isEmpty();
    }
}
