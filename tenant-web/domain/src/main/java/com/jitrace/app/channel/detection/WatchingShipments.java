package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.goods.arrival.ArrivalQueries;
import com.jitrace.app.goods.arrival.DeliveriesConfirmed;
import com.jitrace.app.goods.delivery.DeliveryReportChanged;
import com.jitrace.app.goods.delivery.DeliveryReportReceived;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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

    /** Product and batch are "" if there are several. */
    private record LateGoods(
            String addressee, long decidedAt, String productId, String ref, long since, long due, int items) {}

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
        return Set.of(DeliveryReportReceived.TYPE, DeliveryReportChanged.TYPE, DeliveriesConfirmed.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        review(organisation);
        return Result.DONE;
    }

    /** Call it regularly too, because no event says that time has passed. */
    public void review(OrganisationId brand) {
        databases.of(brand, session -> {
            raising.replace(session, AlertKind.NOT_ARRIVED, missing(session));
            raising.replace(session, AlertKind.LATE_SHIPMENT, late(session));
            raising.replace(session, AlertKind.LOST_GOODS_RECORDED, new LossFindings(session).recorded());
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
                        row -> new AlertFinding(
                                AlertKind.NOT_ARRIVED,
                                // the time tells a later report from one that was decided
                                String.join(" ", row.getString(1), row.getString(2), row.getString(4)),
                                row.getInt(5) >= STRONG_FROM_MISSING_ITEMS ? Strength.STRONG : Strength.MEDIUM,
                                row.getString(1),
                                new AlertFinding.Goods(row.getString(3), "", row.getString(2), -1),
                                new AlertFinding.Extent(row.getInt(5), 1, List.of()),
                                List.of(new AlertFinding.Reason("missing-parts", row.getInt(6)))));
    }

    /** One finding for each partner, about what fell due since a person last decided one. Goods that are reported missing have their own alert. */
    private List<AlertFinding> late(Session session) {
        long now = clock.millis();
        return Sql.of("""
                SELECT h.addressee, COALESCE(MAX(a.decided_at), 0) AS decided_at, IF(MIN(h.product_id) = MAX(h.product_id), MIN(h.product_id), '') AS product_id,
                  IF(MIN(h.ref) = MAX(h.ref), MIN(h.ref), '') AS ref, MIN(h.since) AS since, MIN(h.due) AS due, SUM(h.items) AS items
                FROM rm_holding h JOIN partner p ON p.party_id = h.addressee LEFT JOIN (?) a ON a.partner = h.addressee
                WHERE ? AND h.product_id <> '' AND h.due > COALESCE(a.decided_at, 0) AND NOT EXISTS (SELECT 1 FROM delivery_report d
                  WHERE d.ref = h.ref AND d.receiver = h.addressee AND d.ended = '' AND d.kind = 'MISSING')
                GROUP BY h.addressee""", AlertRepository.lastDecisions(AlertKind.LATE_SHIPMENT), new ArrivalQueries("h", now).isLate())
                .list(session, LateGoods.class)
                .stream()
                .map(late -> new AlertFinding(
                        AlertKind.LATE_SHIPMENT,
                        late.addressee() + " " + late.decidedAt(),
                        now - late.due() >= MEDIUM_WHEN_LATE_BY.toMillis() ? Strength.MEDIUM : Strength.WEAK,
                        late.addressee(),
                        new AlertFinding.Goods(late.productId(), "", late.ref(), -1),
                        new AlertFinding.Extent(late.items(), 1, List.of()),
                        List.of(new AlertFinding.Reason(
                                "days-under-way",
                                Duration.ofMillis(now - late.since()).toDays()))))
                .toList();
    }
}
