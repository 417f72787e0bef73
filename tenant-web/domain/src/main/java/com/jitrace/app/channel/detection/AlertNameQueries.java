package com.jitrace.app.channel.detection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Names goods and partners for findings, in the caller's transaction on the brand's database. */
@Dependent
class AlertNameQueries {

    private final Session session;

    @Inject
    AlertNameQueries(Session session) {
        this.session = session;
    }

    /** The batch's product; empty when the batch is another brand's. */
    Optional<ProductId> product(BatchRef ref) {
        return Sql.of("SELECT product_id FROM code_batch WHERE ref = ?", ref).texts(session).stream()
                .map(ProductId::new)
                .findFirst();
    }

    /** The label of a lot, or "". */
    String lot(String id) {
        return String.join(
                "", Sql.of("SELECT label FROM production_lot WHERE id = ?", id).texts(session));
    }

    /** The partner's name; empty for the brand itself. */
    Optional<String> partnerName(PartyId party) {
        return Sql.of("SELECT name FROM partner WHERE party_id = ?", party).texts(session).stream()
                .findFirst();
    }

    /** The party if it is a partner, else "". */
    PartyId partner(PartyId party) {
        return partnerName(party).isPresent() ? party : PartyId.NONE;
    }
}
