package com.jitrace.app.supply.link;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Returns supplied items to the stock of the signed-in sender, and leaves the end of their pairs to {@link InterBrandSupplyWorker}. */
@ApplicationScoped
class InterBrandSupplyCanceller {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SelectionResolver resolver;
    private final EventRecorder eventRecorder;
    private final Outbox outbox;
    private final EventPublisher eventPublisher;

    private final CodeLookup codeLookup;
    private final SupplyLinkRepository supplyLinkRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final ItemEventRepository itemEventRepository;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    InterBrandSupplyCanceller(
            UnitOfWork unitOfWork,
            Databases databases,
            SelectionResolver resolver,
            EventRecorder eventRecorder,
            Outbox outbox,
            EventPublisher eventPublisher,
            CodeLookup codeLookup,
            SupplyLinkRepository supplyLinkRepository,
            SupplyShipmentRepository supplyShipmentRepository,
            ItemEventRepository itemEventRepository,
            ItemRunTableRepository itemRunTableRepository) {
        this.codeLookup = codeLookup;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.resolver = resolver;
        this.eventRecorder = eventRecorder;
        this.outbox = outbox;
        this.eventPublisher = eventPublisher;
        this.supplyLinkRepository = supplyLinkRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.itemEventRepository = itemEventRepository;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    void fail(SupplyShipment shipment, String customer, Function<Texts, String> why) {
        List<SupplyShipmentRepository.SupplyLine> lines =
                unitOfWork.inTransaction(() -> supplyShipmentRepository.linesOf(shipment));
        ItemSet named = ItemSet.ofItems(lines.stream()
                .map(line ->
                        new BatchItems(line.pairs().ref().value(), line.pairs().items()))
                .toList());
        List<SelectionBrandShare> sold = shares(unitOfWork
                .inTransaction(() -> stillSold(
                        shipment.getStage() == SupplyShipment.SupplyStage.SELLING
                                ? named.and(soldBy(shipment))
                                : named))
                .without(returnedSinceVoiding(lines)));
        unitOfWork.inTransaction(() -> {
            supplyShipmentRepository.lockAtStageOf(shipment).ifPresent(locked -> {
                locked.fail(why);
                lines.forEach(line ->
                        supplyShipmentRepository.takeBack(line, line.pairs().standInsOf(any -> true), false));
                recordReturn(shipment, sold);
                eventPublisher.publish(new SupplyShipmentFailedEvent(shipment.getId(), customer, shipment.getSentBy()));
            });
            return true;
        });
    }

    /** The chain may have refused the sale because another had sold the same items, which must stand. */
    private ItemSet soldBy(SupplyShipment shipment) {
        return ItemSet.ofItems(shipment.awaitedRows().stream()
                .flatMap(row -> outbox.certified(row).stream())
                .flatMap(row -> row.statements().stream())
                .flatMap(entry -> entry instanceof SellStatement sale && sale.goods() instanceof EventGoods.Loose loose
                        ? loose.items().stream()
                        : Stream.empty())
                .toList());
    }

    /** For those of these stand-ins that are in the sender's stock again; repeatable. */
    void takeBack(
            SupplyShipment shipment, SupplyShipmentRepository.SupplyLine line, ItemSet standIns, boolean cameBack) {
        StandInItemMapping pairs = line.pairs();
        BitSet back = unitOfWork
                .inTransaction(() -> inState(
                        standIns,
                        state -> state.custodian().equals(shipment.getParty())
                                && state.addressee().isEmpty()))
                .indices(pairs.standInRef());
        back.andNot(pairs.takenBack());
        if (!back.isEmpty()) {
            List<SelectionBrandShare> sold = shares(unitOfWork
                    .inTransaction(() -> stillSold(ItemSet.of(pairs.ref(), pairs.originalsOf(back))))
                    .without(returnedSinceVoiding(List.of(line))));
            unitOfWork.inTransaction(() -> {
                supplyShipmentRepository.takeBack(line, back, cameBack);
                recordReturn(shipment, sold);
                return true;
            });
        }
    }

    /** Items of a voided supply can come back without their stand-ins. If they are sold now, that is another sale, which must stand. */
    private ItemSet returnedSinceVoiding(List<SupplyShipmentRepository.SupplyLine> lines) {
        return lines.stream()
                .map(SupplyShipmentRepository.SupplyLine::pairs)
                .map(pairs -> databases.readOnly(
                        codeLookup.findBatch(pairs.ref()).orElseThrow().brand(),
                        () -> supplyLinkRepository
                                .voidedAt(pairs)
                                .map(at -> returnedSince(pairs, at))
                                .orElse(ItemSet.NONE)))
                .reduce(ItemSet.NONE, ItemSet::or);
    }

    private ItemSet returnedSince(StandInItemMapping pairs, long time) {
        return ItemSet.of(itemEventRepository.near(pairs.ref(), List.of(pairs.span()), Long.MAX_VALUE).stream()
                .filter(step ->
                        step.blockTime() >= time && step.prior().status().equals(ItemState.SOLD))
                .filter(step -> List.of(AuthorisableAct.RETURN.written(), AuthorisableAct.CORRECT.written())
                        .contains(step.act()))
                .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                .toList());
    }

    ItemSet stillSold(ItemSet items) {
        return inState(items, state -> state.status().equals(ItemState.SOLD));
    }

    ItemSet inState(ItemSet items, Predicate<ItemState> wanted) {
        ItemRunBuffer runs = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
        runs.preload(items.items());
        return ItemSet.of(items.stretches().stream()
                .flatMap(some -> runs.within(some.ref(), some.span()).stream()
                        .filter(run -> wanted.test(run.state()))
                        .map(run -> ItemNumberRange.of(some.ref(), run.span())))
                .toList());
    }

    private List<SelectionBrandShare> shares(ItemSet items) {
        return items.items().stream()
                .flatMap(some -> resolver
                        .withoutUnits(
                                unitOfWork.user().organisation(),
                                new GoodsSelection.Range(new BatchRef(some.batch()), 0, 0))
                        .shares()
                        .getFirst()
                        .with(List.of(some))
                        .stream())
                .toList();
    }

    /** If the chain refuses it, the outbox tells the sender. */
    private void recordReturn(SupplyShipment shipment, List<SelectionBrandShare> sold) {
        eventRecorder.write(
                unitOfWork.user(),
                eventRecorder.now(AuthorisableAct.RETURN, Optional.of(shipment.where())),
                sold,
                (share, details) -> List.of(new ReturnStatement(share.goods(), details)));
    }

    @Produces
    static DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("supply-notifications", notificationCreator)
                .on(
                        SupplyShipmentFailedEvent.TYPE,
                        SupplyShipmentFailedEvent.class,
                        failed -> NotificationRecipients.person(failed.sentBy())
                                .get("supply.failed", failed.customerName(), "/console/despatches.xhtml"));
    }
}
