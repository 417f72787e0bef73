package com.jitrace.app.supply.link;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.movement.step.ManufacturerSupplyPort;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AuthorisationChooser;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.ApprovedSourceChecker;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the customer's side of a supply and the maker's consent before the goods are sold, and stores it for {@link InterBrandSupplyWorker}. */
@ApplicationScoped
class InterBrandSupplyStarter implements ManufacturerSupplyPort {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SupplyPermissionService permissions;
    private final ApprovedSourceChecker approvedSourceChecker;
    private final SupplierItemReader supplierItemReader;
    private final AuthorisationChooser authorisationChooser;
    private final WorkRunner runner;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    InterBrandSupplyStarter(
            UnitOfWork unitOfWork,
            Databases databases,
            SupplyPermissionService permissions,
            ApprovedSourceChecker approvedSourceChecker,
            SupplierItemReader supplierItemReader,
            AuthorisationChooser authorisationChooser,
            WorkRunner runner,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.permissions = permissions;
        this.approvedSourceChecker = approvedSourceChecker;
        this.supplierItemReader = supplierItemReader;
        this.authorisationChooser = authorisationChooser;
        this.runner = runner;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    @Override
    public boolean hasApprovedSources(Party supplier) {
        return !approvedSourceChecker.gtins(supplier).isEmpty();
    }

    @Override
    public List<MovementRefusal> refusals(MovementAction.Supply supply, PlaceInput where, List<BatchItems> items) {
        Party supplier = permissions.supplier(supply);
        Optional<MovementRefusal> noPartnership = permissions.partnershipRefusal(supplier);
        if (noPartnership.isPresent()) {
            return List.of(noPartnership.get());
        }
        List<MovementRefusal> refusals = new ArrayList<>();
        items.stream()
                .collect(Collectors.groupingBy(
                        some -> supplierItemReader.printedGtin(new BatchRef(some.batch())),
                        TreeMap::new,
                        Collectors.toList()))
                .forEach((gtin, some) -> approvedSourceChecker
                        .refusalInOwnTransaction(supplier, gtin, ItemListJoiner.count(some))
                        .or(() -> approvedSourceChecker
                                .find(supplier, gtin)
                                .flatMap(part -> unauthorised(
                                        where,
                                        new SelectionBrandShare(
                                                supplier,
                                                false,
                                                new EventGoods.Loose(some),
                                                Set.of(part.productId()),
                                                ItemListJoiner.count(some)))))
                        .ifPresent(refusals::add));
        items.stream()
                .flatMap(some -> supplierItemReader.held(some).stretches().stream())
                .map(some -> new MovementRefusal(
                        ItemRangeOrUnit.items(some.ref(), some.first(), some.last())
                                .toString(),
                        "supply.on-hold"))
                .forEach(refusals::add);
        permissions.voidedRefusal(supplier, items).ifPresent(refusals::add);
        // a maker is asked only about goods that the customer would take
        return refusals.isEmpty()
                ? permissions.consentRefusals(
                        supplier,
                        items.stream().map(BatchItems::batch).map(BatchRef::new).toList())
                : refusals;
    }

    private Optional<MovementRefusal> unauthorised(PlaceInput where, SelectionBrandShare parts) {
        return databases.readOnly(
                parts.party().organisation(),
                () -> Stream.of(AuthorisableAct.COMMISSION, AuthorisableAct.SHIP)
                        .flatMap(act -> authorisationChooser.refusal(act, Optional.of(where), parts).stream())
                        .findFirst());
    }

    @Override
    public void begin(MovementAction.Supply supply, PlaceInput where, List<BatchItems> items, List<Long> sale) {
        SignedInUser who = unitOfWork.user();
        supplyShipmentRepository.add(
                new SupplyShipment(
                        unitOfWork.newId(),
                        supply,
                        where,
                        ItemListJoiner.count(items),
                        sale,
                        who,
                        Instant.ofEpochMilli(unitOfWork.now())),
                items);
        runner.wakeAfterCommit(WorkKind.SUPPLIES);
    }
}
