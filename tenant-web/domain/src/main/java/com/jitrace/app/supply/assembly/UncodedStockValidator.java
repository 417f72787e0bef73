package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CountedPartsStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Checks the lot, the quantity and the addressee of counted pieces that come in, go out or are handed over. */
@ApplicationScoped
class UncodedStockValidator {
    private static final int LABEL_CHARACTERS_MAX = 40;

    private final UnitOfWork unitOfWork;
    private final Databases databases;

    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final AssemblyMovementRecorder assemblyMovementRecorder;
    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final MaterialUnitRepository materialRepository;

    @Inject
    UncodedStockValidator(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            AssemblyMovementRecorder assemblyMovementRecorder,
            LotRepository lotRepository,
            ProductRepository productRepository,
            MaterialUnitRepository materialRepository) {
        this.lotRepository = lotRepository;
        this.unitOfWork = unitOfWork;
        this.databases = databases;

        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.assemblyMovementRecorder = assemblyMovementRecorder;
        this.productRepository = productRepository;
        this.materialRepository = materialRepository;
    }

    RecordingResult ofOwnLot(ProductId product, String label, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        if (label.isBlank() || label.trim().length() > LABEL_CHARACTERS_MAX) {
            return refused(label, "capture.lot-form");
        }
        if (!unitOfWork.inTransaction(() -> productRepository.find(product).isPresent())) {
            return refused(product.value(), "assembly.bill-product");
        }
        Optional<LocalDate> known = unitOfWork.inTransaction(() ->
                lotRepository.find(product, label).flatMap(lot -> lot.days().expires()));
        if (!flow.expires().isBlank()
                && (flow.lastDay().isEmpty() || (known.isPresent() && !known.equals(flow.lastDay())))) {
            return new RecordingResult.NotRecorded(List.of(new MovementRefusal(
                            label, flow.lastDay().isEmpty() ? "material.expiry-form" : "material.other-expiry")
                    .withArguments(LotDates.text(known))));
        }
        return record(
                unitOfWork.user().organisation(),
                flow,
                units -> units.ofProduct(product),
                (party, counted) ->
                        assemblyMovementRecorder.countLabelled(party, product, label.trim(), counted, where));
    }

    RecordingResult ofLot(OrganisationId brand, String lot, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        return lot.matches("[0-9a-f]{32}")
                ? record(
                        brand,
                        flow,
                        units -> units.ofLot(lot),
                        (party, counted) -> assemblyMovementRecorder.count(party, lot, counted, where))
                : refused(lot, "assembly.lot-unknown");
    }

    private RecordingResult record(
            OrganisationId brand,
            AssemblyRecorder.Flow flow,
            Function<MaterialUnitRepository, MaterialMeasureUnit> unit,
            BiFunction<Party, AssemblyRecorder.Flow, RecordingResult> count) {
        if (flow.typed().isEmpty() && (flow.quantity() < 1 || flow.quantity() > ChainLimits.NUMBER_MAX)) {
            return refused("", "assembly.quantity");
        }
        boolean over = flow.way() == CountedPartsStatement.Flow.OVER;
        if (over != flow.to().filter(to -> to.value().matches("[0-9a-f]{32}")).isPresent()) {
            return refused("", "capture.unknown-addressee");
        }
        Optional<Party> party =
                organisationDirectory.findParty(unitOfWork.user().organisation(), brand, PartyScope.NOT_DECLINED);
        if (party.isEmpty()) {
            return refused("", "capture.not-a-partner");
        }
        long quantity = UncodedStockReader.count(
                databases.readOnly(brand, () -> unit.apply(materialRepository)), flow.quantity(), flow.typed());
        if (quantity == 0) {
            return refused(flow.typed(), UncodedStockReader.UNREADABLE);
        }
        return flow.to()
                        .filter(to ->
                                !partnerLookup.mayShip(party.get(), to) || !partnerLookup.bothLast(party.get(), to))
                        .isPresent()
                ? refused("", "partners.not-for-shipping")
                : count.apply(
                        party.get(), new AssemblyRecorder.Flow(flow.way(), quantity, flow.to(), "", flow.expires()));
    }

    private static RecordingResult refused(String subject, String code) {
        return new RecordingResult.NotRecorded(List.of(new MovementRefusal(subject, code)));
    }
}
