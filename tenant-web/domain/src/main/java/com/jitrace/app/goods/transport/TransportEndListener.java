package com.jitrace.app.goods.transport;

import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ends a transport at its first receipt, or when none of its goods is on the way any more, and compares the receipt's region with the way. After a
 * receipt far from the way it stays open for the other goods, because their position then matters most.
 */
@ApplicationScoped
class TransportEndListener implements DomainEventListener {
    private static final Set<String> ENDING_ACTS = Set.of("receive", "ship", "correct", "cancel", "destroy");
    private static final int COMPARED_POINTS_MAX = 2_000;

    private record Progress(Optional<ItemJourneyStep> firstReceipt, boolean anyOnTheWay) {}

    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final TransportRepository transportRepository;
    private final WaypointRepository waypointRepository;
    private final ItemEventRepository itemEventRepository;
    private final TransportedGoodsRepository transportedGoodsRepository;

    @Inject
    TransportEndListener(
            Databases databases,
            EventPublisher eventPublisher,
            Clock clock,
            TransportRepository transportRepository,
            WaypointRepository waypointRepository,
            ItemEventRepository itemEventRepository,
            TransportedGoodsRepository transportedGoodsRepository) {
        this.transportedGoodsRepository = transportedGoodsRepository;
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.transportRepository = transportRepository;
        this.waypointRepository = waypointRepository;
        this.itemEventRepository = itemEventRepository;
    }

    @Override
    public String name() {
        return "transport-watch";
    }

    @Override
    public Set<String> types() {
        return Stream.concat(
                        Stream.of(TransportRecheckDueEvent.TYPE),
                        ENDING_ACTS.stream().map(act -> "entry." + act))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean mayRepeatLater(StoredEvent event) {
        return true;
    }

    @Override
    public boolean mayConcern(OrganisationId organisation, List<StoredEvent> together) {
        return together.stream().anyMatch(event -> event.type().equals(TransportRecheckDueEvent.TYPE))
                || !carrying(organisation, together).isEmpty();
    }

    /** The open transports with items of these entries. */
    private List<String> carrying(OrganisationId organisation, List<StoredEvent> entries) {
        return databases.readOnly(
                organisation, () -> transportedGoodsRepository.carryingEntries(entries, clock.millis()));
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        List<String> touched = event.type().equals(TransportRecheckDueEvent.TYPE)
                ? List.of(event.as(TransportRecheckDueEvent.class).transport())
                : carrying(organisation, List.of(event));
        touched.forEach(id -> databases.inTransaction(organisation, () -> {
            transportRepository.lock(id).ifPresent(this::review);
            return true;
        }));
        return Result.DONE;
    }

    private void review(TransportEntity locked) {
        Transport transport = locked.snapshot();

        Progress progress = progress(transport);
        int receiptKm = progress.firstReceipt()
                .map(receipt -> distanceKm(transport, receipt))
                .orElse(0);
        progress.firstReceipt()
                .ifPresent(receipt ->
                        locked.receive(Instant.ofEpochMilli(receipt.happenedAt()), receipt.region(), receiptKm));
        if (!progress.anyOnTheWay() || (progress.firstReceipt().isPresent() && receiptKm == 0)) {
            locked.end(Instant.ofEpochMilli(clock.millis()));
        }
        if (receiptKm != transport.receiptKm()) {
            eventPublisher.publish(new TransportPlausibilityChangedEvent(
                    transport.id(), transport.points(), transport.jumpKm(), receiptKm, !transport.isImplausible()));
        }
    }

    private Progress progress(Transport transport) {
        ItemSet left = TransportItems.pieces(transportedGoodsRepository.items(transport.id()));
        List<ItemJourneyStep> steps = left.stretches().stream()
                .collect(Collectors.groupingBy(
                        ItemNumberRange::ref, Collectors.mapping(ItemNumberRange::span, Collectors.toList())))
                .entrySet()
                .stream()
                .flatMap(batch -> itemEventRepository.near(batch.getKey(), batch.getValue(), Long.MAX_VALUE).stream())
                .filter(step -> step.leafIndex() > transport.sinceLeaf() && ENDING_ACTS.contains(step.act()))
                .sorted(Comparator.comparingLong(ItemJourneyStep::leafIndex))
                .toList();
        Optional<ItemJourneyStep> receipt = Optional.empty();
        for (ItemJourneyStep step : steps) {
            ItemSet named = ItemSet.of(step.ref(), step.first(), step.last());
            if (receipt.isEmpty()
                    && step.act().equals("receive")
                    && !left.and(named).isEmpty()) {
                receipt = Optional.of(step);
            }
            left = left.without(named);
        }
        return new Progress(receipt, !left.isEmpty());
    }

    private int distanceKm(Transport transport, ItemJourneyStep receipt) {
        return ImplausibleTravel.distanceKm(
                waypointRepository.thinned(transport, COMPARED_POINTS_MAX).stream()
                        .map(Waypoint::fix)
                        .toList(),
                new ImplausibleTravel.Step(receipt.region(), receipt.happenedAt()),
                transport.speedKmhMax());
    }
}
