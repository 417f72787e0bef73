package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the GS1 numbers by which events name products, lots, units and places. */
@Dependent
class EpcisGs1IdentifierQueries {

    record LotName(String gtin, String label) {}

    private final Session session;

    @Inject
    EpcisGs1IdentifierQueries(Session session) {
        this.session = session;
    }

    Optional<String> gtinOf(ProductId productId) {
        return Sql.of("SELECT gtin FROM product WHERE id = ?", productId).first(session, row -> row.getString("gtin"));
    }

    Optional<ProductionLot> findLot(String id) {
        return Optional.ofNullable(session.find(ProductionLot.class, id));
    }

    Optional<LotName> lotName(String lotId) {
        return Sql.of(
                        "SELECT p.gtin, l.label FROM production_lot l JOIN product p ON p.id = l.product_id WHERE l.id = ?",
                        lotId)
                .first(session, LotName.class);
    }

    Optional<String> unitNumber(String unitId) {
        return Sql.of("SELECT sscc FROM unit_label WHERE unit_id = ?", unitId)
                .first(session, row -> row.getString("sscc"));
    }

    /** Of a partner's open sites, or of the organisation's own for ""; a site without one gives "". */
    List<String> firstTwoGlns(PartyId party) {
        return Sql.of("SELECT gln FROM site WHERE party = ? AND closed = 0 AND copied = 0 LIMIT 2", party)
                .texts(session);
    }
}
