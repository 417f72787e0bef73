package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.persistence.RowLocks;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** Stores the orders of parts in the open database. */
interface PartOrderRepository {

    Session session();

    default void add(PartOrderEntity order) {
        session().persist(order);
    }

    /** For an order that exists. */
    default PartOrderEntity lock(PartOrder.Key key) {
        return RowLocks.lockAll(
                        session(),
                        PartOrderEntity.class,
                        withKey(key.party().value(), key.product().value(), key.number()))
                .getFirst();
    }

    @HQL("from PartOrderEntity where partyId = :party and productId = :product and number = :number")
    SelectionQuery<PartOrderEntity> withKey(String party, String product, String number);
}
