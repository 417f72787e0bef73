package com.jitrace.app.goods.lot;

import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Lot;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** A brand's production lots. The chain has a random id and a commitment; the label stays in the brand's database. */
@ApplicationScoped
public class Lots {
    public static final int LABEL_CHARACTERS_MAX = 40;

    /**
     * A lot.
     *
     * @param opening the statement that creates it on the chain, if it is new
     */
    public record Named(String id, Optional<Lot> opening) {}

    private final Clock clock;
    private final Commitments commitments;
    private final Ids ids;

    @Inject
    Lots(Clock clock, Commitments commitments, Ids ids) {
        this.clock = clock;
        this.commitments = commitments;
        this.ids = ids;
    }

    public Named named(Session session, String product, String label) {
        Optional<ProductionLot> known = session.createQuery(
                        "from ProductionLot l where l.productId = :product and l.label = :label", ProductionLot.class)
                .setParameter("product", product)
                .setParameter("label", label)
                .uniqueResultOptional();
        if (known.isPresent()) {
            return new Named(known.get().id(), Optional.empty());
        }
        String id = ids.next();
        session.persist(new ProductionLot(id, product, label, clock.millis()));
        String commitment = commitments.createCommitment(session, CanonicalJson.EMPTY.with("lot", label));
        return new Named(id, Optional.of(new Lot(id, product, Optional.of(commitment))));
    }

    /** The printed label of a lot, if this organisation knows it. */
    public Optional<String> label(Session session, String id) {
        return Optional.ofNullable(session.find(ProductionLot.class, id)).map(ProductionLot::label);
    }

    /** The lots with this label, of any product. */
    public List<ProductionLot> labelled(Session session, String label) {
        return session.createQuery(
                        "from ProductionLot l where l.label = :label order by l.createdAt, l.id", ProductionLot.class)
                .setParameter("label", label)
                .list();
    }

    /** The lots of a product, newest first. */
    public List<ProductionLot> of(Session session, String product) {
        return session.createQuery(
                        "from ProductionLot l where l.productId = :product order by l.createdAt desc",
                        ProductionLot.class)
                .setParameter("product", product)
                .list();
    }
}
