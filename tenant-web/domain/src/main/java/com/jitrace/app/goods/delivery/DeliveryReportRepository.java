package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.hibernate.Session;

/** Queries on the reports about an organisation's deliveries, in the caller's transaction. */
@Dependent
class DeliveryReportRepository {
    private static final Sql HAS_OPEN_REPORT =
            Sql.of("SELECT EXISTS (SELECT 1 FROM delivery_report WHERE ended = '' AND kind = 'DAMAGED')");

    /** Most open reports that are read at once. */
    static final int ROWS_MAX = 200;

    /** The last shipment of some pieces. */
    record Shipment(ItemJourneyStep entry, ItemNumberRange pieces) {}

    private final Session session;
    private final MovementStepQueries movementStepQueries;

    @Inject
    DeliveryReportRepository(Session session, MovementStepQueries movementStepQueries) {
        this.session = session;
        this.movementStepQueries = movementStepQueries;
    }

    Optional<DamagedOrMissingGoodsReport> find(String id) {
        return Optional.ofNullable(session.find(DamagedOrMissingGoodsReport.class, id));
    }

    /** Newest first. */
    List<DamagedOrMissingGoodsReport> open() {
        return session.createQuery(
                        "from DamagedOrMissingGoodsReport d where d.ended = '' order by d.reportedAt desc, d.ref, d.firstIndex",
                        DamagedOrMissingGoodsReport.class)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    /** Open reports, newest first, and then closed ones, the most recently closed first. */
    List<DamagedOrMissingGoodsReport> list(int offset, int rowsMax) {
        return session.createQuery(
                        "from DamagedOrMissingGoodsReport d order by case when d.ended = '' then 0 else 1 end,"
                                + " case when d.ended = '' then d.reportedAt else d.changedAt end desc, d.ref, d.firstIndex, d.id",
                        DamagedOrMissingGoodsReport.class)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    /** The pieces that this organisation reported like this as their receiver, in reports that are still open. */
    ItemSet reported(DamagedOrMissingGoodsReport.Kind kind, ItemSet among) {
        // Hibernate translates a query with a list parameter again each time, and each sale asks this
        Sql any = Sql.of(
                "SELECT EXISTS (SELECT 1 FROM delivery_report WHERE ended = '' AND kind = ? AND ref IN (?))",
                kind.name(),
                among.refs());
        if (session.isJoinedToTransaction()) {
            session.flush();
        }
        return any.number(session) == 0
                ? ItemSet.NONE
                : ItemSet.of(session
                                .createQuery(
                                        "from DamagedOrMissingGoodsReport d where d.ended = '' and d.byUs = false and d.kind = :kind"
                                                + " and d.ref in (:refs)",
                                        DamagedOrMissingGoodsReport.class)
                                .setParameter("kind", kind.name())
                                .setParameterList("refs", Identifier.values(among.refs()))
                                .list()
                                .stream()
                                .map(row -> row.subject().pieces())
                                .toList())
                        .and(among);
    }

    /** The last matching shipment of each of these pieces; pieces without one are left out. */
    List<Shipment> shipments(ItemNumberRange pieces, Predicate<ItemJourneyStep> wanted) {
        List<Shipment> found = new ArrayList<>();
        List<IndexSpan> left = List.of(pieces.span());
        for (ItemJourneyStep entry : movementStepQueries.shipmentsOf(pieces.ref(), pieces.span())) {
            IndexSpan sent = new IndexSpan(entry.first(), entry.last());
            if (wanted.test(entry)) {
                left.forEach(span -> span.and(sent)
                        .ifPresent(both -> found.add(new Shipment(entry, ItemNumberRange.of(pieces.ref(), both)))));
                left = left.stream()
                        .flatMap(span -> span.without(sent).stream())
                        .toList();
            }
        }
        return found;
    }

    void insert(DamagedOrMissingGoodsReport deliveryReport) {
        session.persist(deliveryReport);
    }

    boolean hasOpenReport() {
        return HAS_OPEN_REPORT.number(session) == 1;
    }
}
