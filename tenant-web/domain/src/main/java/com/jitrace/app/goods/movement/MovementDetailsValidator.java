package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.despatch.DespatchRecorder;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks what a step says beside its goods: the days of its lot, its addressee and papers, the number of its new unit, and its time. */
@ApplicationScoped
class MovementDetailsValidator {

    private final Databases databases;
    private final PartnerLookup partnerLookup;
    private final LotRepository lotRepository;
    private final SaleBeforeReturnValidator saleBeforeReturnValidator;
    private final StepBeforeGoodsValidator stepBeforeGoodsValidator;
    private final ShipmentPreparer shipmentPreparer;
    private final OrganisationDirectory organisationDirectory;

    @Inject
    MovementDetailsValidator(
            Databases databases,
            PartnerLookup partnerLookup,
            LotRepository lotRepository,
            SaleBeforeReturnValidator saleBeforeReturnValidator,
            StepBeforeGoodsValidator stepBeforeGoodsValidator,
            ShipmentPreparer shipmentPreparer,
            OrganisationDirectory organisationDirectory) {
        this.organisationDirectory = organisationDirectory;
        this.shipmentPreparer = shipmentPreparer;
        this.stepBeforeGoodsValidator = stepBeforeGoodsValidator;
        this.databases = databases;
        this.partnerLookup = partnerLookup;
        this.lotRepository = lotRepository;
        this.saleBeforeReturnValidator = saleBeforeReturnValidator;
    }

    void check(MovementDraft draft, IndependentStepGroup round) {
        Map<String, Boolean> openWays = new HashMap<>();
        for (PlannedStep one : round.accepted()) {
            List<MovementRefusal> refusals = switch (one.action()) {
                case MovementAction.Release release ->
                    ofRelease(draft, one, release).stream().toList();
                case MovementAction.Ship ship -> ofShipment(draft, one, ship, openWays);
                case MovementAction.Pack pack ->
                    ofBarcode(one, pack).or(() -> ofPacking(draft, pack)).stream()
                            .toList();
                default -> List.of();
            };
            refusals.forEach(one::refuse);
        }
        shipmentPreparer.check(round);
        saleBeforeReturnValidator.refuseOlderSales(draft.self, round);
        stepBeforeGoodsValidator.refuseEarlierSteps(draft, round);
    }

    private Optional<MovementRefusal> ofRelease(MovementDraft draft, PlannedStep one, MovementAction.Release release) {
        if (release.lot().isEmpty()) {
            return release.days()
                    .expires()
                    .or(release.days()::bestBefore)
                    .map(day -> new MovementRefusal("", "capture.expiry-needs-lot"));
        }
        String lot = release.lot().get();
        String key = MovementDraft.lotKey(one.products(), lot);
        LotDates known = draft.lotDays.computeIfAbsent(
                key,
                first -> databases
                        .readOnly(
                                one.goods.getFirst().party().tenant(),
                                () -> lotRepository.find(
                                        one.products().iterator().next(), lot))
                        .map(ProductionLot::days)
                        .orElse(LotDates.NONE));
        LotDates all = known.or(release.days());
        Optional<MovementRefusal> refusal = LabelLotDateReader.contradiction(lot, known, release.days())
                .or(() -> all.made().filter(all::isExpiredOn).map(made -> new MovementRefusal("", "lots.order")));
        draft.lotDays.put(key, refusal.isEmpty() ? all : known);
        return refusal;
    }

    private List<MovementRefusal> ofShipment(
            MovementDraft draft, PlannedStep one, MovementAction.Ship ship, Map<String, Boolean> openWays) {
        List<String> torn = ship.partialCase() == ShipGoodsCommand.PartialCase.ASK
                ? new WholeUnitFinder(draft.goods, AuthorisableAct.SHIP, one.goods).opened()
                : List.of();
        if (!torn.isEmpty()) {
            return torn.stream()
                    .map(unit -> MovementObstacle.of(MovementRefusalReason.TORN, ItemRangeOrUnit.unit(unit), "")
                            .refusal())
                    .toList();
        }
        boolean allowed = one.goods.stream()
                .map(SelectionBrandShare::party)
                .allMatch(from -> openWays.computeIfAbsent(
                        from.id().value() + ship.to(), first -> partnerLookup.mayShip(from, ship.to())));
        return allowed
                ? DespatchRecorder.refusals(ship.advice())
                : List.of(new MovementRefusal("", "partners.not-for-shipping"));
    }

    /** The brand's GTIN on a carton is the same on each. */
    private Optional<MovementRefusal> ofBarcode(PlannedStep one, MovementAction.Pack pack) {
        return pack.label()
                .map(UnitNumber::value)
                .filter(number -> Gtin.read(number)
                        .filter(gtin -> one.goods.stream()
                                .flatMap(share ->
                                        organisationDirectory.find(share.party().tenant()).stream())
                                .anyMatch(brand -> gtin.isUnder(brand.prefixes())))
                        .isPresent())
                .map(number -> new MovementRefusal(number, "capture.sscc-is-gtin"));
    }

    /** A number can be used again after a year, or when its unit is empty. */
    private static Optional<MovementRefusal> ofPacking(MovementDraft draft, MovementAction.Pack pack) {
        return pack.label()
                .map(UnitNumber::value)
                .filter(number ->
                        pack.target() == MovementAction.Pack.Target.NEW && draft.recentNumbers.contains(number))
                .filter(number -> !draft.goods
                        .contents(draft.unitId(number).orElseThrow())
                        .isEmpty())
                .map(number -> new MovementRefusal(number, "capture.sscc-in-use"));
    }
}
