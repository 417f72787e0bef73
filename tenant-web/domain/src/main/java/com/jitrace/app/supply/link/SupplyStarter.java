package com.jitrace.app.supply.link;

import com.jitrace.app.goods.expected.ItemLists;
import com.jitrace.app.goods.movement.step.Action;
import com.jitrace.app.goods.movement.step.ManufacturerSupplies;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.AuthorisationChoice;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.ApprovedSources;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the customer's side of a supply and the maker's consent before the goods are sold, and stores it for {@link SupplyWorker}. */
@ApplicationScoped
class SupplyStarter implements ManufacturerSupplies {
    private final UnitOfWork unitOfWork;
    private final SupplyPermissionService permissions;
    private final ApprovedSources sources;
    private final SuppliedOriginalReader suppliedOriginalReader;
    private final AuthorisationChoice authorisations;
    private final WorkRunner runner;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    SupplyStarter(
            UnitOfWork unitOfWork,
            SupplyPermissionService permissions,
            ApprovedSources sources,
            SuppliedOriginalReader suppliedOriginalReader,
            AuthorisationChoice authorisations,
            WorkRunner runner,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.unitOfWork = unitOfWork;
        this.permissions = permissions;
        this.sources = sources;
        this.suppliedOriginalReader = suppliedOriginalReader;
        this.authorisations = authorisations;
        this.runner = runner;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    @Override
    public boolean hasApprovedSources(Party supplier) {
        return !sources.gtins(supplier).isEmpty();
    }

    @Override
    public List<Refusal> refusals(Action.Supply supply, PlaceInput where, List<BatchItems> items) {
        Party supplier = permissions.supplier(supply);
        Optional<Refusal> noPartnership = permissions.partnershipRefusal(supplier);
        if (noPartnership.isPresent()) {
            return List.of(noPartnership.get());
        }
        List<Refusal> refusals = new ArrayList<>();
        items.stream()
                .collect(Collectors.groupingBy(
                        some -> suppliedOriginalReader.printedGtin(some.batch()), TreeMap::new, Collectors.toList()))
                .forEach((gtin, some) -> sources.refusalInOwnTransaction(supplier, gtin, ItemLists.count(some))
                        .or(() -> sources.find(supplier, gtin)
                                .flatMap(part -> unauthorised(
                                        where,
                                        new BrandShare(
                                                supplier,
                                                false,
                                                new Goods.Loose(some),
                                                Set.of(part.productId()),
                                                ItemLists.count(some)))))
                        .ifPresent(refusals::add));
        items.stream()
                .flatMap(some -> suppliedOriginalReader.held(some).stretches().stream())
                .map(some -> new Refusal(
                        NamedGoods.items(
                                        some.ref(),
                                        some.span().first(),
                                        some.span().last())
                                .toString(),
                        "supply.on-hold"))
                .forEach(refusals::add);
        permissions.voidedRefusal(supplier, items).ifPresent(refusals::add);
        // a maker is asked only about goods that the customer would take
        return refusals.isEmpty()
                ? permissions.consentRefusals(
                        supplier, items.stream().map(BatchItems::batch).toList())
                : refusals;
    }

    private Optional<Refusal> unauthorised(PlaceInput where, BrandShare parts) {
        return unitOfWork.readDatabaseOf(
                parts.party().organisation(),
                () -> Stream.of(Act.COMMISSION, Act.SHIP)
                        .flatMap(act -> authorisations.refusal(act, Optional.of(where), parts).stream())
                        .findFirst());
    }

    @Override
    public void begin(Action.Supply supply, PlaceInput where, List<BatchItems> items, List<Long> sale) {
        SignedIn who = unitOfWork.user();
        supplyShipmentRepository.add(
                new SupplyShipment(
                        unitOfWork.newId(),
                        supply.party(),
                        where.region(),
                        where.city(),
                        String.join("\n", supply.advice().orders()),
                        supply.advice().despatch(),
                        who.accountId(),
                        who.displayName(),
                        unitOfWork.now(),
                        ItemLists.count(items),
                        SupplyShipment.SupplyStage.SELLING,
                        SupplyShipmentRepository.written(sale),
                        "",
                        ""),
                items);
        runner.wakeAfterCommit(WorkKind.SUPPLIES);
    }
}
