package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.recording.PrintedLots;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the lot of a print order to those of its items that are released already and have none. That happens when the labels are printed after the
 * release. A migration also writes an event for each stored order, with its id as the key, because earlier releases lost the printed lot.
 */
@ApplicationScoped
class PrintedLotListener implements DomainEventListener {

    static final String MIGRATED = DomainEvent.PRIVATE + "print-order.migrated";

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final Projector projector;
    private final ChainRulesVersion chainRulesVersion;
    private final PrintOrderQueries printOrderQueries;
    private final PrintedLots printedLots;
    private final CodeStateSorter codeStateSorter;
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;
    private final EventPublisher eventPublisher;

    @Inject
    PrintedLotListener(
            UnitOfWork unitOfWork,
            Databases databases,
            Projector projector,
            ChainRulesVersion chainRulesVersion,
            PrintOrderQueries printOrderQueries,
            PrintedLots printedLots,
            CodeStateSorter codeStateSorter,
            ReadModelQueries readModelQueries,
            Outbox outbox,
            EventPublisher eventPublisher) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.projector = projector;
        this.chainRulesVersion = chainRulesVersion;
        this.printOrderQueries = printOrderQueries;
        this.printedLots = printedLots;
        this.codeStateSorter = codeStateSorter;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
        this.eventPublisher = eventPublisher;
    }

    @Override
    public String name() {
        return "printed-lots";
    }

    @Override
    public Set<String> types() {
        return Set.of(PrintOrderChangedEvent.TYPE, MIGRATED);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        String id = event.type().equals(MIGRATED)
                ? event.key()
                : event.as(PrintOrderChangedEvent.class).order();
        Optional<PrintOrder> found =
                databases.readOnly(brand, () -> printOrderQueries.findAll(brand, List.of(id))).stream()
                        .filter(order -> !order.lot().isEmpty())
                        .findFirst();
        if (found.isEmpty()) {
            return Result.DONE;
        }
        // a read model that is being rebuilt may lack a lot that was named later
        projector.follow(brand);
        return databases.inTransaction(brand, () -> assignLots(found.get()));
    }

    private Result assignLots(PrintOrder order) {
        // a pending record may release the items, or name their lot
        if (codeStateSorter
                .pending()
                .filter(pending -> pending.and(order.items()).isEmpty())
                .isEmpty()) {
            return Result.TRY_LATER;
        }
        Map<PrintedLots.Lot, List<BatchItems>> byLot = new LinkedHashMap<>();
        printedLots
                .of(Set.of(order.ref()))
                .of(codeStateSorter.withoutLot(order).items())
                .forEach(part -> part.value()
                        .ifPresent(lot -> byLot.computeIfAbsent(lot, first -> new ArrayList<>())
                                .add(part.items())));
        if (!byLot.isEmpty() && !chainRulesVersion.haveBrandPowers()) {
            return Result.TRY_LATER;
        }
        byLot.forEach((lot, items) -> assign(order, lot, ItemSet.ofItems(items)));
        return Result.DONE;
    }

    private void assign(PrintOrder order, PrintedLots.Lot lot, ItemSet items) {
        PartyId brandParty = readModelQueries.batch(order.ref()).orElseThrow().brand();
        for (GoodsSelection.OfRanges portion : ItemRanges.portions(items)) {
            outbox.addAgain(
                    order.brand(),
                    brandParty,
                    new AssignLotStatement(new EventGoods.Loose(portion.items()), lot.id(), EventDetails.none()));
        }
        eventPublisher.publish(new PrintedLotAssignedEvent(
                unitOfWork.newId(), order.id(), lot.label(), readModelQueries.isLotRecalled(lot.id())));
    }
}
