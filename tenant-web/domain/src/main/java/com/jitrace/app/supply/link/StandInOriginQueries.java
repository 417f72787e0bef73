package com.jitrace.app.supply.link;

import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Asks the open database about stand-ins: first the customer's, then the sender's. */
@Dependent
class StandInOriginQueries {
    private final Session session;
    private final SerialIndex serials;

    @Inject
    StandInOriginQueries(Session session, SerialIndex serials) {
        this.session = session;
        this.serials = serials;
    }

    /** The partner that brought the labels of this batch, if any did. */
    Optional<PartyId> supplierOf(BatchRef ref) {
        return serials.adoption(ref).map(SerialAdoption::party).filter(party -> !party.isEmpty());
    }

    /** The batch for whose items this one stands in. */
    Optional<BatchRef> originalOf(BatchRef standInRef) {
        return Sql.of("SELECT ref FROM supply_line WHERE stand_in_ref = ?", standInRef).texts(session).stream()
                .map(BatchRef::new)
                .findFirst();
    }
}
