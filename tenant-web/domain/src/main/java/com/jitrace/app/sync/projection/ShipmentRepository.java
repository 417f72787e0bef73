package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.TransitTime;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Keeps the shipments of a group that is on the way. A receipt counts for the oldest open shipment, so no goods are called late too early. */
@Dependent
class ShipmentRepository {
    private record OpenShipment(long sentAt, int items, TransitTime time) {}

    private final Session session;

    @Inject
    ShipmentRepository(Session session) {
        this.session = session;
    }

    void open(GoodsSumKey group, int items, long sentAt) {
        if (items == 0) {
            return;
        }
        TransitTime usual = TransitTime.of(Sql.of(
                        "SELECT MIN(arrived_at) - sent_at AS transit_millis FROM rm_shipment WHERE ? AND arrived_at > 0"
                                + " GROUP BY sent_at ORDER BY sent_at DESC LIMIT ?",
                        route(group),
                        TransitTime.SHIPMENTS_MAX)
                .list(session, row -> row.getLong("transit_millis")));
        Sql.of(
                        "INSERT INTO rm_shipment (custodian, addressee, place, sent_at, ref, open_items, usual_millis)"
                                + " VALUES (?, ?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE open_items = open_items + ?",
                        group.custodian(),
                        group.addressee(),
                        group.place(),
                        sentAt,
                        group.ref(),
                        items,
                        usual.usualMillis(),
                        items)
                .execute(session);
    }

    /**
     * Takes items off the oldest shipments, and gives the group the times of the oldest one that stays open.
     *
     * @param arrivedAt 0 when they did not arrive but were written off or taken back
     */
    void close(GoodsSumKey group, int items, long arrivedAt) {
        int left = items;
        for (OpenShipment one : oldestFirst(group)) {
            int taken = Math.min(left, one.items());
            left -= taken;
            if (taken > 0) {
                Sql.of(
                                "UPDATE rm_shipment SET open_items = open_items - ?, arrived_at = IF(arrived_at = 0, ?, arrived_at)"
                                        + " WHERE ? AND sent_at = ? AND ref = ?",
                                taken,
                                arrivedAt,
                                route(group),
                                one.sentAt(),
                                group.ref())
                        .execute(session);
            }
            if (taken < one.items()) {
                Sql.of(
                                "UPDATE rm_holding SET since = ?, due = ?, usual_millis = ? WHERE ?",
                                one.sentAt(),
                                one.time().due(one.sentAt()),
                                one.time().usualMillis(),
                                ItemQueries.condition(group))
                        .execute(session);
                return;
            }
        }
    }

    private List<OpenShipment> oldestFirst(GoodsSumKey group) {
        return Sql.of(
                        "SELECT sent_at, open_items, usual_millis FROM rm_shipment WHERE ? AND ref = ? AND open_items > 0"
                                + " ORDER BY sent_at",
                        route(group),
                        group.ref())
                .list(
                        session,
                        row -> new OpenShipment(
                                row.getLong("sent_at"),
                                row.getInt("open_items"),
                                new TransitTime(row.getLong("usual_millis"))));
    }

    private static Sql route(GoodsSumKey group) {
        return Sql.of(
                "custodian = ? AND addressee = ? AND place = ?", group.custodian(), group.addressee(), group.place());
    }
}
