package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows transports and their ways to those who take part in them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TransportQueries {
    public static final int ROWS_MAX = 50;
    public static final int WAYPOINT_ROWS_MAX = 1_000;

    private static final int DRAWN_POINTS_MAX = 500;
    private static final Duration WARNED_AFTER_END = Duration.ofDays(1);

    /**
     * @param goods none for a forwarder
     * @param points enough for a map, the oldest first
     * @param certified how many of all points the chain has a commitment to
     */
    public record TransportWay(VisibleTransport seen, ItemSet goods, List<Waypoint> points, int certified) {}

    public record ImplausibleDelivery(Transport transport, ItemSet goods) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final VisibleTransportQueries visibleTransportQueries;
    private final WaypointAnchorRepository waypointAnchorRepository;
    private final TransportedGoodsRepository transportedGoodsRepository;
    private final WaypointRepository waypointRepository;

    @Inject
    TransportQueries(
            UnitOfWork unitOfWork,
            Databases databases,
            VisibleTransportQueries visibleTransportQueries,
            WaypointAnchorRepository waypointAnchorRepository,
            TransportedGoodsRepository transportedGoodsRepository,
            WaypointRepository waypointRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.visibleTransportQueries = visibleTransportQueries;
        this.waypointAnchorRepository = waypointAnchorRepository;
        this.transportedGoodsRepository = transportedGoodsRepository;
        this.waypointRepository = waypointRepository;
    }

    /** Newest first; the text is a part of a tracking number or of a company's name, or "". */
    public List<VisibleTransport> list(String text, boolean onlyOpen, int offset) {
        Sql wanted = Sql.of(
                        "CONCAT_WS(' ', tracking_number, sender_name, receiver_name, forwarder_name) LIKE ?",
                        Sql.containing(text.strip()))
                .andIf(onlyOpen, "ends_at > ?", unitOfWork.now());
        return visibleTransportQueries
                .page(wanted, new ListQuery("", "", false, 1, ROWS_MAX, offset))
                .rows();
    }

    /** Those that have carried any of these items, newest first. */
    public List<Transport> of(ItemSet items) {
        return visibleTransportQueries.carrying(items, ROWS_MAX).stream()
                .filter(one -> !one.asForwarder())
                .map(VisibleTransport::transport)
                .toList();
    }

    public Optional<VisibleTransport> find(String id) {
        return visibleTransportQueries.find(id);
    }

    public Optional<TransportWay> readWay(String id) {
        return visibleTransportQueries
                .find(id)
                .map(found -> databases.readOnly(
                        found.brand(),
                        () -> new TransportWay(
                                found,
                                found.asForwarder()
                                        ? ItemSet.NONE
                                        : TransportItems.pieces(transportedGoodsRepository.items(id)),
                                waypointRepository.thinned(found.transport(), DRAWN_POINTS_MAX),
                                waypointAnchorRepository.certifiedPoints(id))));
    }

    /** Its waypoints in the order of arrival, each with whether it is certified. */
    public Optional<List<Map.Entry<Waypoint, Boolean>>> places(String id, int offset) {
        return visibleTransportQueries
                .find(id)
                .map(found -> databases.readOnly(found.brand(), () -> {
                    int certified = waypointAnchorRepository.certifiedPoints(id);
                    return waypointRepository.inOrderOfArrival(id, offset, WAYPOINT_ROWS_MAX).stream()
                            .map(point -> Map.entry(point, point.number() <= certified))
                            .toList();
                }));
    }

    /** The implausible ones that this organisation expects, or has just received. */
    public List<ImplausibleDelivery> incoming() {
        Sql wanted = Sql.of(
                "ends_at > ? AND jump_km + receipt_km > 0 AND receiver IN (?)",
                unitOfWork.now() - WARNED_AFTER_END.toMillis(),
                visibleTransportQueries.ownParties().stream().map(Party::id).toList());
        return visibleTransportQueries.where(wanted, ROWS_MAX).stream()
                .map(one -> new ImplausibleDelivery(
                        one.transport(),
                        TransportItems.pieces(databases.readOnly(
                                one.brand(),
                                () -> transportedGoodsRepository.items(
                                        one.transport().id())))))
                .toList();
    }

    public ListRows<VisibleTransport> page(ListQuery query) {
        return visibleTransportQueries.page(
                SqlList.containing(query.text(), "tracking_number, sender_name, receiver_name, forwarder_name"), query);
    }
}
