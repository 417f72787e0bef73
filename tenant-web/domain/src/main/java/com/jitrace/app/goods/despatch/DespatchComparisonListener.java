package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.despatch.DespatchLotComparison.LotAmount;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a despatch and stores the result for both sides. Only the sender's subscription compares, and the receiver's asks it to, so an older result
 * never overwrites a newer one.
 */
@ApplicationScoped
class DespatchComparisonListener implements DomainEventListener {
    /** @param begun whether any shipment was decided, even one that was refused */
    private record SenderSide(
            Map<String, String> entries, List<ItemJourneyStep> shipments, List<ItemJourneyStep> later, boolean begun) {}

    /** @param recorded counted pieces that have come by any shipment */
    private record ReceiverSide(
            DespatchEntity.Count count, List<ItemJourneyStep> later, ItemSet recorded, ItemSet settled) {}

    private record Comparison(
            Despatch despatch,
            Map<String, String> entries,
            ItemSet shipped,
            long countedAt,
            List<DespatchDifference> differences) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final LotAmountCounter lotAmountCounter;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final DespatchRepository despatchRepository;
    private final DespatchStepQueries despatchStepQueries;

    @Inject
    DespatchComparisonListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            LotAmountCounter lotAmountCounter,
            EventPublisher eventPublisher,
            Clock clock,
            DespatchRepository despatchRepository,
            DespatchStepQueries despatchStepQueries) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.lotAmountCounter = lotAmountCounter;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.despatchRepository = despatchRepository;
        this.despatchStepQueries = despatchStepQueries;
    }

    @Override
    public String name() {
        return "despatch-comparisons";
    }

    @Override
    public Set<String> types() {
        return Set.of(DespatchRecheckDueEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        DespatchRecheckDueEvent changed = event.as(DespatchRecheckDueEvent.class);
        databases
                .inTransaction(organisation, () -> despatchRepository.find(changed.despatch()))
                .ifPresent(despatch -> {
                    // a listed receiver has no side, so only the advice is compared, as for a despatch to oneself
                    Party partner = organisationDirectory
                            .partyById(new PartyId(despatch.partner()))
                            .or(() -> organisationDirectory.partyById(new PartyId(despatch.sender())))
                            .orElseThrow();
                    if (despatch.byUs()) {
                        databases
                                .inTransaction(organisation, () -> senderSide(despatch.id()))
                                .ifPresent(sent -> {
                                    Comparison comparison = compare(despatch, sent, partner);
                                    databases.inTransaction(
                                            organisation, () -> store(open(despatch, true), comparison));
                                    if (!partner.organisation().equals(organisation)) {
                                        databases.inTransaction(partner.organisation(), () -> copy(comparison));
                                    }
                                });
                    } else {
                        databases.inTransaction(partner.organisation(), () -> {
                            eventPublisher.publish(
                                    new DespatchRecheckDueEvent(despatch.id(), "receiver " + changed.cause()));
                            return true;
                        });
                    }
                });
        return Result.DONE;
    }

    /** Empty while a shipment is pending, because its goods would count as missing; its outcome starts the next comparison. */
    private Optional<SenderSide> senderSide(String id) {

        if (despatchRepository.hasPendingEntry(id)) {
            return Optional.empty();
        }
        Map<String, String> entries = despatchRepository.entries(id);

        List<ItemJourneyStep> shipments = despatchStepQueries.shipments(entries.keySet());
        if (shipments.stream().map(ItemJourneyStep::entry).distinct().count() < entries.size()) {
            throw new IllegalStateException("the read model does not have all shipments of despatch " + id + " yet");
        }
        return Optional.of(new SenderSide(
                entries, shipments, despatchStepQueries.after(shipments), despatchRepository.hasEntries(id)));
    }

    private ReceiverSide receiverSide(OrganisationId receiver, Despatch despatch, SenderSide sent) {
        List<PartyId> parties = organisationDirectory.partyIds(receiver);
        return databases.inTransaction(receiver, () -> {
            DespatchEntity.Count count = despatchRepository
                    .lock(despatch.id())
                    .map(DespatchEntity::count)
                    .orElse(DespatchEntity.Count.NONE);

            return new ReceiverSide(
                    count,
                    despatchStepQueries.after(sent.shipments()),
                    despatchStepQueries.recordedFor(parties, count.pieces(), despatch.createdAt()),
                    despatchStepQueries.settled(
                            DespatchGoodsState.piecesOf(sent.shipments()).refs(), despatch.createdAt()));
        });
    }

    private Comparison compare(Despatch despatch, SenderSide sent, Party receiver) {
        ReceiverSide received = receiverSide(receiver.organisation(), despatch, sent);
        DespatchEntity.Count count = received.count();
        DespatchGoodsState goods = DespatchGoodsState.of(
                sent.entries().keySet(),
                Stream.of(sent.shipments(), sent.later(), received.later())
                        .flatMap(List::stream)
                        .toList(),
                count);
        Set<OrganisationId> brands = new HashSet<>(lotAmountCounter.brands(goods.shipped()));
        brands.add(receiver.tenant());
        List<DespatchDifference> differences = new ArrayList<>();
        if (!despatch.lines().isEmpty() && (sent.begun() || count.at() > 0)) {
            List<LotAmount> shipped = lotAmountCounter.of(goods.shipped(), brands);
            differences.addAll(DespatchLotComparison.ofAdvice(lines(despatch, shipped), shipped));
        }
        if (count.at() > 0) {
            ItemSet missing = goods.shipped()
                    .without(count.pieces())
                    .without(goods.accounted())
                    .without(received.settled());
            List<LotAmount> surplus = new ArrayList<>(
                    lotAmountCounter.of(count.pieces().without(goods.shipped()).without(received.recorded()), brands));
            surplus.add(LotAmountCounter.unidentified(count.unidentified()));
            differences.addAll(DespatchLotComparison.ofCount(lotAmountCounter.of(missing, brands), surplus));
        }
        return new Comparison(despatch, sent.entries(), goods.shipped(), count.at(), differences);
    }

    /** Names come from the shipped goods, so that a typed GTIN reveals nothing of a brand's catalogue. */
    private static List<LotAmount> lines(Despatch despatch, List<LotAmount> shipped) {
        Map<String, String> names =
                shipped.stream().collect(Collectors.toMap(LotAmount::gtin, LotAmount::product, (first, same) -> first));
        return despatch.lines().stream()
                .map(line ->
                        new LotAmount(line.gtin(), names.getOrDefault(line.gtin(), ""), line.lot(), line.quantity()))
                .toList();
    }

    private boolean copy(Comparison comparison) {
        Despatch despatch = comparison.despatch();

        if (despatchRepository.find(despatch.id()).isEmpty()) {
            eventPublisher.publish(new DespatchAnnouncedEvent(despatch.id(), despatch.name(), despatch.sender()));
        }
        DespatchEntity locked = open(despatch, false);
        boolean changed = store(locked, comparison);
        locked.replaceOrders(despatch.orders());
        locked.announce(despatch.lines());
        despatchRepository.addEntries(despatch.id(), comparison.entries());
        return changed;
    }

    private DespatchEntity open(Despatch despatch, boolean atSender) {
        return despatchRepository.open(
                despatch.id(), atSender, despatch.sender(), despatch.receiver(), despatch.number(), clock.millis());
    }

    /** Returns whether the differences have changed. */
    private boolean store(DespatchEntity locked, Comparison comparison) {
        Despatch despatch = comparison.despatch();
        Despatch before = locked.snapshot();
        if (!locked.compared(comparison.shipped(), comparison.countedAt(), comparison.differences())) {
            return false;
        }
        eventPublisher.publish(new DespatchDifferencesChangedEvent(
                despatch.id(),
                despatch.name(),
                before.partner(),
                comparison.differences().size(),
                before.differences().isEmpty(),
                before.revision() + 1));
        return true;
    }
}
