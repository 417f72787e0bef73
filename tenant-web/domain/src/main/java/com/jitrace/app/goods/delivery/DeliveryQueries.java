package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class DeliveryQueries {

    private final Session session;

    @Inject
    DeliveryQueries(Session session) {
        this.session = session;
    }

    /** A partner's entry needs a place; the default is the region where the partner last received goods. */
    Optional<PlaceInput> lastPlace(BrandShare share, Optional<PlaceInput> where) {
        return where.isPresent() || share.own()
                ? where
                : session.createQuery(
                                "select e.region from ItemEvent e where e.author = :party and e.act = 'receive'"
                                        + " and e.region <> '' order by e.id.leafIndex desc",
                                String.class)
                        .setParameter("party", share.party().id())
                        .setMaxResults(1)
                        .uniqueResultOptional()
                        .flatMap(region -> PlaceInput.read(region, ""));
    }
}
