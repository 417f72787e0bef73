package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.QuotaReservation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The allotments of suppliers and the codes that they have drawn, in a transaction on the manufacturer's database. */
@ApplicationScoped
public class Allotments {
    private final QuotaReservation reserving;

    @Inject
    Allotments(QuotaReservation reserving) {
        this.reserving = reserving;
    }

    List<Allotment> all(Session session) {
        return session.createQuery("from Allotment a order by a.productId, a.partyId", Allotment.class)
                .list();
    }

    List<Allotment> of(Session session, String party) {
        return session.createQuery("from Allotment a where a.partyId = :party order by a.productId", Allotment.class)
                .setParameter("party", party)
                .list();
    }

    public Optional<Allotment> find(Session session, String party, String product) {
        return session.createQuery(
                        "from Allotment a where a.partyId = :party and a.productId = :product", Allotment.class)
                .setParameter("party", party)
                .setParameter("product", product)
                .uniqueResultOptional();
    }

    public List<Draw> draws(Session session, Allotment allotment) {
        return session.createQuery("from Draw d where d.allotmentId = :allotment order by d.drawnAt desc", Draw.class)
                .setParameter("allotment", allotment.id())
                .list();
    }

    /** Codes drawn from the allotment, without orders that were given up or refused by the chain. */
    long drawn(Session session, Allotment allotment) {
        return reserving.held(
                session, draws(session, allotment).stream().map(Draw::ref).toList());
    }
}
