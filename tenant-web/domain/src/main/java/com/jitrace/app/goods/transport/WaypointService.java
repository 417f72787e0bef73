package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes the positions of a transport from its sender, receiver, brand or forwarder. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WaypointService {
    private static final int TRANSPORTS_OF_A_LOAD_MAX = 200;

    /** Goods as an event names them: by tracking numbers, items, or the labels of shipped units. */
    public record NamedLoad(Set<String> trackingNumbers, ItemSet items, Set<String> units) {
        private boolean isIn(ShipmentWithoutTransport shipment) {
            return shipment.goods().stream().map(TransportItems::unit).anyMatch(units::contains)
                    || !TransportItems.pieces(shipment.goods()).and(items).isEmpty();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final VisibleTransportQueries visibleTransportQueries;
    private final TransportService transportService;
    private final WaypointWriter writer;
    private final TransportRepository transportRepository;

    @Inject
    WaypointService(
            UnitOfWork unitOfWork,
            Databases databases,
            VisibleTransportQueries visibleTransportQueries,
            TransportService transportService,
            WaypointWriter writer,
            TransportRepository transportRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.visibleTransportQueries = visibleTransportQueries;
        this.transportService = transportService;
        this.writer = writer;
        this.transportRepository = transportRepository;
    }

    /** Empty when this organisation has no such transport. */
    public Optional<AddedWaypoints> add(String id, List<ReportedPosition> positions, Waypoint.WaypointSource source) {
        return visibleTransportQueries.find(id).flatMap(found -> write(found, positions, source));
    }

    /** Adds them to each transport that carries the load. If there is none, the load's shipments become one. */
    public List<AddedWaypoints> addToLoad(
            NamedLoad load, List<ReportedPosition> positions, Waypoint.WaypointSource source) {
        long firstAt = positions.stream().mapToLong(ReportedPosition::at).reduce(unitOfWork.now(), Math::min);
        List<VisibleTransport> found = visibleTransportQueries.carrying(load, firstAt, TRANSPORTS_OF_A_LOAD_MAX);
        if (found.isEmpty()
                && !(load.items().isEmpty() && load.units().isEmpty())
                && transportService.open(load::isIn, ForwarderDetails.UNKNOWN) instanceof SaveResult.Stored) {
            found = visibleTransportQueries.carrying(load, firstAt, TRANSPORTS_OF_A_LOAD_MAX);
        }
        return found.stream()
                .flatMap(one -> write(one, positions, source).stream())
                .toList();
    }

    private Optional<AddedWaypoints> write(
            VisibleTransport found, List<ReportedPosition> positions, Waypoint.WaypointSource source) {
        return databases.inTransaction(
                found.brand(),
                () -> transportRepository
                        .lock(found.transport().id())
                        .map(transport -> writer.write(transport, positions, source, found.party())));
    }
}
