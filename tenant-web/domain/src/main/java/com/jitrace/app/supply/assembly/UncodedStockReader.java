package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Reads how many pieces without codes this organisation's parties hold. */
@ApplicationScoped
public class UncodedStockReader {
    static final String UNREADABLE = "material.amount-form";

    /**
     * Counted pieces that this organisation holds.
     *
     * @param lot id on the chain
     * @param label as printed, or "" when this organisation does not know it
     * @param quantity a count of its unit
     */
    public record Balance(
            String lot, String label, ProductId productId, long quantity, MaterialMeasureUnit unit, LotDates days) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final MaterialUnitRepository materialUnitRepository;
    private final PartQueries partQueries;

    @Inject
    UncodedStockReader(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            LotRepository lotRepository,
            ProductRepository productRepository,
            MaterialUnitRepository materialUnitRepository,
            PartQueries partQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
        this.materialUnitRepository = materialUnitRepository;
        this.partQueries = partQueries;
    }

    /** The ids of the parties whose stock counts as this organisation's. Call it outside transactions. */
    List<PartyId> ownParties(OrganisationId self) {
        return organisationDirectory.partyIds(self);
    }

    /** The count of so many whole units, or of a typed amount; 0 if that cannot be read. */
    static long count(MaterialMeasureUnit unit, long whole, String typed) {
        return unit == MaterialMeasureUnit.PIECE && typed.isEmpty()
                ? whole
                : unit.read(typed.isEmpty() ? String.valueOf(whole) : typed).orElse(0L);
    }

    /** Of several products' lots with one label, the one in stock is meant. */
    AssemblyItemAndPartsState.Counted counted(Set<PartyId> own, AssemblyRecorder.Amount some) {

        ToLongFunction<String> there = id -> own.stream()
                .flatMap(party -> partQueries.stock(id, party.value()).stream())
                .mapToLong(UncodedPartStock::qty)
                .sum();
        String lot = some.lot().matches("[0-9a-f]{32}")
                ? some.lot()
                : lotRepository.labelled(some.lot().trim()).stream()
                        .map(ProductionLot::id)
                        .min(Comparator.comparing(id -> there.applyAsLong(id) == 0))
                        .orElse(some.lot());
        return new AssemblyItemAndPartsState.Counted(
                lot,
                partQueries
                        .lot(AsciiColumn.searchValue(lot))
                        .map(CertifiedLot::productId)
                        .orElse(ProductId.NONE),
                count(materialUnitRepository.ofLot(lot), some.quantity(), some.typed()),
                there.applyAsLong(AsciiColumn.searchValue(lot)));
    }

    /** Only its brand knows the label, unit and days of a lot. */
    List<Balance> balances() {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .flatMap(party -> {
                    List<UncodedPartStock> held = unitOfWork.inTransaction(
                            () -> partQueries.stockAt(party.id().value()));
                    return held.isEmpty()
                            ? Stream.empty()
                            : databases
                                    .inTransaction(
                                            party.tenant(),
                                            () -> held.stream()
                                                    .map(some -> balance(party, some))
                                                    .toList())
                                    .stream();
                })
                .toList();
    }

    private Balance balance(Party holder, UncodedPartStock some) {
        Optional<ProductionLot> lot = lotRepository.findProductionLot(some.lot());
        Optional<ProductionLot> own = lot.filter(any -> holder.tenant().equals(holder.organisation()));
        return new Balance(
                some.lot(),
                own.map(ProductionLot::label).orElse(""),
                own.map(ProductionLot::productId).orElse(ProductId.NONE),
                some.qty(),
                materialUnitRepository.ofLot(some.lot()),
                lot.map(ProductionLot::days).orElse(LotDates.NONE));
    }

    /** The label of an own lot, or the name of a part number of one of its brands; any other text stays as it is. */
    String name(String id) {
        return !id.matches("[0-9a-f]{32}")
                ? id
                : unitOfWork
                        .inTransaction(() -> lotRepository.label(id))
                        .or(() ->
                                organisationDirectory
                                        .parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED)
                                        .stream()
                                        .flatMap(party -> databases
                                                .inTransaction(
                                                        party.tenant(),
                                                        () -> productRepository.names(List.of(new ProductId(id))))
                                                .stream())
                                        .findFirst())
                        .orElse(id);
    }
}
