package com.jitrace.app.channel.casefacts;

import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The items that a person of the brand bought or scanned at a seller, in the caller's transaction on the brand's database. */
@Dependent
public class SellerVisitItemRepository {
    private final Session session;
    private final AlertItemShipmentQueries alertItemShipmentQueries;

    @Inject
    SellerVisitItemRepository(Session session, AlertItemShipmentQueries alertItemShipmentQueries) {
        this.session = session;
        this.alertItemShipmentQueries = alertItemShipmentQueries;
    }

    /** How the item came to its holder. */
    public CaseItemGroup line(CheckedItem item) {
        return alertItemShipmentQueries
                .of(
                        List.of(new AlertItemShipmentQueries.Stretch(
                                item.ref(),
                                item.index(),
                                item.index(),
                                List.of(),
                                item.way().holder())),
                        PartyId.NONE)
                .getFirst();
    }

    public void add(long alert, List<CheckedItem> items) {
        Sql.insert(
                session,
                "INSERT INTO case_item (alert_id, ref, item_index, holder)",
                items.stream()
                        .map(item -> List.of(
                                alert, item.ref(), item.index(), item.way().holder()))
                        .toList(),
                "");
    }
}
