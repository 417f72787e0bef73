package com.jitrace.app.supply.gate;

import com.jitrace.app.goods.recording.GatedParts;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import org.hibernate.Session;

/** Tells the recording of movements which part numbers have an open gate and can therefore be received only there. */
@ApplicationScoped
public class PartsOfOpenGates implements GatedParts {
    @Override
    public boolean any(Session session, Collection<String> products) {
        return !products.isEmpty()
                && session.createQuery(
                                        "select count(p) from GatePart p, ReceivingGate g where g.id = p.id.gateId"
                                                + " and g.closedAt = 0 and p.id.productId in (:products)",
                                        Long.class)
                                .setParameterList("products", products)
                                .getSingleResult()
                        > 0;
    }
}
