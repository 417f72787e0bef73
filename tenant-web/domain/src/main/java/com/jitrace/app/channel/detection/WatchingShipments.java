package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.goods.delivery.DeliveryReportChanged;
import com.jitrace.app.goods.delivery.DeliveryReportReceived;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Keeps the alerts about goods that did not arrive, or are late, equal to the record: they begin and end with their cause. */
@ApplicationScoped
public class WatchingShipments implements Subscriber {
    private static final int STRONG_FROM_MISSING_ITEMS = 100;
    private static final Duration MEDIUM_WHEN_LATE_BY = Duration.ofDays(7);

    private final Databases databases;
    private final RaisingAlerts raising;
    private final Clock clock;

    @Inject
    WatchingShipments(Databases databases, RaisingAlerts raising, Clock clock) {
        this.databases = databases;
        this.raising = raising;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "missing-goods";
    }

    @Override
    public Set<String> types() {
        return Set.of(DeliveryReportReceived.TYPE, DeliveryReportChanged.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        databases.of(organisation, session -> {
            raising.replace(session, AlertKind.NOT_ARRIVED, missing(session));
            return true;
        });
        return Result.DONE;
    }

    /** Does what no event brings about, because only time has passed. */
    public void review(OrganisationId brand) {
        databases.of(brand, session -> {
            raising.replace(session, AlertKind.NOT_ARRIVED, missing(session));
            raising.replace(session, AlertKind.LATE_SHIPMENT, late(session));
            raising.endFaded(session);
            return true;
        });
    }

    /** Only a brand has batches, so a partner that sent goods gets no finding. */
    private static List<AlertFinding> missing(Session session) {
        return Sql.of(
                        "SELECT d.receiver, d.ref, b.product_id, MIN(d.reported_at), SUM(d.last_index - d.first_index + 1), COUNT(*)"
                                + " FROM delivery_report d JOIN code_batch b ON b.ref = d.ref WHERE d.ended = '' AND d.kind = 'MISSING' AND d.by_us"
                                + " GROUP BY d.receiver, d.ref, b.product_id")
                .list(
                        session,
                        row -> shipment(
                                AlertKind.NOT_ARRIVED,
                                row,
                                row.getInt(5) >= STRONG_FROM_MISSING_ITEMS ? Strength.STRONG : Strength.MEDIUM,
                                new AlertFinding.Reason("missing-parts", row.getInt(6))));
    }

    /** Goods that are reported missing have their own alert. */
    private List<AlertFinding> late(Session session) {
        long now = clock.millis();
        return Sql.of(
                        "SELECT h.addressee, h.ref, h.product_id, MIN(h.since), SUM(h.items), MIN(h.due) FROM rm_holding h"
                                + " JOIN partner p ON p.party_id = h.addressee WHERE h.due BETWEEN 1 AND ? AND h.product_id <> ''"
                                + " AND NOT EXISTS (SELECT 1 FROM delivery_report d WHERE d.ref = h.ref AND d.receiver = h.addressee"
                                + " AND d.ended = '' AND d.kind = 'MISSING') GROUP BY h.addressee, h.ref, h.product_id",
                        now)
                .list(
                        session,
                        row -> shipment(
                                AlertKind.LATE_SHIPMENT,
                                row,
                                now - row.getLong(6) >= MEDIUM_WHEN_LATE_BY.toMillis()
                                        ? Strength.MEDIUM
                                        : Strength.WEAK,
                                new AlertFinding.Reason(
                                        "days-under-way",
                                        Duration.ofMillis(now - row.getLong(4)).toDays())));
    }

    /** @param row receiver, batch, product, the time since when, items; the time tells a later shipment from one that was decided */
    private static AlertFinding shipment(AlertKind kind, ResultSet row, Strength strength, AlertFinding.Reason reason)
            throws SQLException {
        return new AlertFinding(
                kind,
                String.join(" ", row.getString(1), row.getString(2), row.getString(4)),
                strength,
                row.getString(1),
                new AlertFinding.Goods(row.getString(3), "", row.getString(2), -1),
                new AlertFinding.Extent(row.getInt(5), 1, List.of()),
                List.of(reason));
    }
}
