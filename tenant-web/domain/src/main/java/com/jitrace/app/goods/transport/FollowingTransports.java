package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.EntryCertified;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.StockQueries;
import com.jitrace.app.sync.readmodel.ItemEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Ends a transport at its first receipt, or when none of its goods is on the way any more, and compares the receipt's region with the way. After a
 * receipt far from the way it stays open for the other goods, because their position then matters most.
 */
@ApplicationScoped
class FollowingTransports implements Subscriber {
    private static final Set<String> ENDING_ACTS = Set.of("receive", "ship", "correct", "cancel", "destroy");
    private static final int COMPARED_POINTS_MAX = 2_000;

    private record Progress(Optional<ItemEvent> firstReceipt, boolean anyOnTheWay) {}

    private final Databases databases;
    private final Events events;
    private final Clock clock;

    @Inject
    FollowingTransports(Databases databases, Events events, Clock clock) {
        this.databases = databases;
        this.events = events;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "transport-watch";
    }

    @Override
    public Set<String> types() {
        return Stream.concat(
                        Stream.of(TransportChanged.TYPE), ENDING_ACTS.stream().map(act -> "entry." + act))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean mayRepeatLater(StoredEvent event) {
        return true;
    }

    @Override
    public boolean mayConcern(OrganisationId organisation, List<StoredEvent> together) {
        return together.stream().anyMatch(event -> event.type().equals(TransportChanged.TYPE))
                || !carrying(organisation, together).isEmpty();
    }

    /** The open transports with items of these entries. */
    private List<String> carrying(OrganisationId organisation, List<StoredEvent> entries) {
        return databases.read(
                organisation,
                Sql.of(
                        """
                        SELECT DISTINCT t.id FROM (?) e
                        JOIN transport_item i ON i.ref = e.ref AND i.first_index <= e.last_index AND i.last_index >= e.first_index
                        JOIN transport t ON t.id = i.transport_id WHERE t.ends_at > ? OR t.received_at = 0""",
                        StockQueries.itemsOfEntries(entries.stream()
                                .map(event -> event.as(EntryCertified.class).entry())
                                .toList()),
                        clock.millis())::texts);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        List<String> touched = event.type().equals(TransportChanged.TYPE)
                ? List.of(event.as(TransportChanged.class).transport())
                : carrying(organisation, List.of(event));
        touched.forEach(id -> databases.of(organisation, session -> {
            new TransportRepository(session).lock(id).ifPresent(transport -> review(session, transport));
            return true;
        }));
        return Result.DONE;
    }

    private void review(Session session, Transport transport) {
        TransportRepository rows = new TransportRepository(session);
        Progress progress = progress(session, transport);
        int receiptKm = progress.firstReceipt()
                .map(receipt -> distanceKm(session, transport, receipt))
                .orElse(0);
        progress.firstReceipt()
                .ifPresent(receipt -> rows.set(
                        transport.id(),
                        "received_at = ?, received_in = ?, receipt_km = ?",
                        receipt.happenedAt(),
                        receipt.region(),
                        receiptKm));
        if (!progress.anyOnTheWay() || (progress.firstReceipt().isPresent() && receiptKm == 0)) {
            rows.end(transport.id(), clock.millis());
        }
        if (receiptKm != transport.receiptKm()) {
            events.publish(
                    session,
                    new TransportJudged(
                            transport.id(),
                            transport.points(),
                            transport.jumpKm(),
                            receiptKm,
                            !transport.isImplausible()));
        }
    }

    private static Progress progress(Session session, Transport transport) {
        Pieces left = TransportItems.pieces(new TransportRepository(session).items(transport.id()));
        List<ItemEvent> steps = left.stretches().stream()
                .collect(Collectors.groupingBy(
                        Pieces.Stretch::ref, Collectors.mapping(Pieces.Stretch::span, Collectors.toList())))
                .entrySet()
                .stream()
                .flatMap(
                        batch -> new ItemEventRepository(session).near(batch.getKey(), batch.getValue(), Long.MAX_VALUE).stream())
                .filter(step -> step.leafIndex() > transport.sinceLeaf() && ENDING_ACTS.contains(step.act()))
                .sorted(Comparator.comparingLong(ItemEvent::leafIndex))
                .toList();
        Optional<ItemEvent> receipt = Optional.empty();
        for (ItemEvent step : steps) {
            Pieces named = Pieces.of(step.ref(), step.first(), step.last());
            if (receipt.isEmpty()
                    && step.act().equals("receive")
                    && !left.and(named).isEmpty()) {
                receipt = Optional.of(step);
            }
            left = left.without(named);
        }
        return new Progress(receipt, !left.isEmpty());
    }

    private static int distanceKm(Session session, Transport transport, ItemEvent receipt) {
        return ImplausibleTravel.distanceKm(
                new WaypointRepository(session, transport.id())
                        .thinned(transport, COMPARED_POINTS_MAX).stream()
                                .map(Waypoint::fix)
                                .toList(),
                new ImplausibleTravel.Step(receipt.region(), receipt.happenedAt()),
                transport.speedKmhMax());
    }
}
