package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.ChainRefusalPredictor;
import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.expected.PendingGoodsStateReader;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the goods of all steps of a list at once, and finds those of each step when it is its turn. */
@ApplicationScoped
class MovementGoodsResolver {

    /** The clock of a till may be fast. */
    private static final long AHEAD_MILLIS_MAX = 300_000;

    private static final Pattern PARTY = Pattern.compile("[0-9a-f]{32}");

    private final Databases databases;
    private final SelectionResolver resolver;
    private final PendingGoodsStateReader pendingGoodsStateReader;
    private final UnitLabelRepository unitLabelRepository;
    private final Clock clock;
    private final IdGenerator idGenerator;
    private final ShipmentPreparer shipmentPreparer;
    private final PrintedLotAssigner printedLotAssigner;

    @Inject
    MovementGoodsResolver(
            Databases databases,
            SelectionResolver resolver,
            PendingGoodsStateReader pendingGoodsStateReader,
            UnitLabelRepository unitLabelRepository,
            Clock clock,
            IdGenerator idGenerator,
            ShipmentPreparer shipmentPreparer,
            PrintedLotAssigner printedLotAssigner) {
        this.printedLotAssigner = printedLotAssigner;
        this.shipmentPreparer = shipmentPreparer;
        this.databases = databases;
        this.resolver = resolver;
        this.pendingGoodsStateReader = pendingGoodsStateReader;
        this.unitLabelRepository = unitLabelRepository;
        this.clock = clock;
        this.idGenerator = idGenerator;
    }

    MovementDraft read(OrganisationId self, List<MovementStep> steps) {
        long now = clock.millis();
        List<PlannedStep> planned = printedLotAssigner.assign(shipmentPreparer.recognise(self, steps).stream()
                .map(step -> named(self, step, now))
                .toList());
        List<String> numbers = steps.stream()
                .flatMap(step ->
                        step.action() instanceof MovementAction.Pack pack ? pack.label().stream() : Stream.empty())
                .map(UnitNumber::value)
                .toList();
        Set<String> names = new HashSet<>(numbers);
        for (PlannedStep one : planned) {
            names.addAll(one.namedUnits);
            one.targetName().ifPresent(names::add);
        }
        List<BatchItems> items = SelectionBrandShare.itemsOf(
                planned.stream().flatMap(one -> one.namedItems.stream()).toList());
        boolean neighbours = planned.stream()
                .anyMatch(one -> !one.namedItems.isEmpty() && (one.keepsUnits() || one.reportsOpenedUnits()));
        return databases.readOnly(self, () -> {
            Map<String, String> units = unitLabelRepository.units(names);
            PendingGoodsState goods =
                    pendingGoodsStateReader.read(new PendingGoodsStateReader.Wanted(items, units.values(), neighbours));
            return new MovementDraft(
                    self,
                    planned,
                    goods,
                    units,
                    unitLabelRepository.recentAmong(
                            numbers.stream().filter(units::containsKey).toList()));
        });
    }

    private PlannedStep named(OrganisationId self, MovementStep step, long now) {
        GoodsSelection goods = resolver.translated(self, step.goods());
        ResolvedSelection items = misformed(step, now)
                .map(refusal -> new ResolvedSelection(List.of(), List.of(refusal)))
                .orElseGet(() -> resolver.withoutUnits(self, goods));
        PlannedStep planned = new PlannedStep(step, now, items.shares(), goods.units());
        planned.refusals.addAll(items.refusals());
        if (planned.isAccepted() && planned.namedItems.isEmpty() && planned.namedUnits.isEmpty()) {
            planned.refuse(new MovementRefusal("", "capture.no-items"));
        }
        return planned;
    }

    private static Optional<MovementRefusal> misformed(MovementStep step, long now) {
        long at = step.at().orElse(now);
        if (at > now + AHEAD_MILLIS_MAX || !MovementTimeLimits.fits(Math.min(at, now), now, step.action())) {
            return Optional.of(new MovementRefusal(
                    MovementRefusal.TIME,
                    MovementTimeLimits.isLateReport(step.action()) ? "capture.reported-time" : "capture.time-window"));
        }
        return switch (step.action()) {
            case MovementAction.Ship ship
            when !PARTY.matcher(ship.to().value()).matches() ->
                Optional.of(new MovementRefusal("", "capture.unknown-addressee"));
            case MovementAction.PackStep business
            when business.name().isEmpty() -> Optional.of(new MovementRefusal("", "packs.no-step"));
            // only a brand's own steps store a result; a pack's step would take effect as if it had succeeded
            case MovementAction.PackStep business
            when business.failed() && !step.isOwnStep() -> Optional.of(new MovementRefusal("", "capture.step-failed"));
            case MovementAction.Release release ->
                release.lot()
                        .filter(lot -> !LotRepository.isLabel(lot))
                        .map(lot -> new MovementRefusal(lot, "capture.lot-form"));
            default -> Optional.empty();
        };
    }

    /** Finds the step's goods as the draft has them now, or refuses it. */
    void locate(MovementDraft draft, PlannedStep one) {
        Map<EventGoods, SelectionBrandShare> units = new LinkedHashMap<>();
        for (String name : one.namedUnits) {
            resolver.unitAmong(draft.self, draft.goods, name, draft.unitId(name), one::refuse)
                    .ifPresentOrElse(unit -> units.put(unit.goods(), unit), () -> draft.mayBeOutdated = true);
        }
        one.goods = units.isEmpty()
                ? one.namedItems
                : Stream.concat(one.namedItems.stream(), units.values().stream())
                        .toList();
        if (one.isAccepted()) {
            misfit(one)
                    .ifPresentOrElse(
                            one::refuse, () -> one.targetName().ifPresent(name -> findTarget(draft, one, name)));
            open(draft, one);
        }
    }

    private static Optional<MovementRefusal> misfit(PlannedStep one) {
        if (one.lot().isPresent() && one.products().size() != 1) {
            return one.lot().map(lot -> new MovementRefusal(lot, "capture.lot-one-product"));
        }
        boolean needsItems = one.step.act() == AuthorisableAct.RELEASE || one.step.act() == AuthorisableAct.RETURN;
        return needsItems && !one.namedUnits.isEmpty()
                ? Optional.of(new MovementRefusal("", "capture.no-unit"))
                : Optional.empty();
    }

    private static void open(MovementDraft draft, PlannedStep one) {
        if (one.action() instanceof MovementAction.Ship ship
                && ship.partialCase() == ShipGoodsCommand.PartialCase.WHOLE
                && holds(draft, one.namedItems)) {
            WholeUnitFinder whole = new WholeUnitFinder(draft.goods, AuthorisableAct.SHIP, one.goods);
            whole.keepAllClosed();
            one.goods = whole.divide(one.goods);
        }
        one.contents = one.goods.stream()
                .flatMap(
                        share -> share.unit().stream().flatMap(unit -> share.with(draft.goods.contents(unit)).stream()))
                .toList();
        // these entries cannot name a unit
        if (!one.contents.isEmpty()
                && (one.step.act() == AuthorisableAct.SELL || one.step.act() == AuthorisableAct.OBSERVE)) {
            one.goods = SelectionBrandShare.joined(Stream.concat(one.namedItems.stream(), one.contents.stream())
                    .toList());
            one.contents = List.of();
        }
        for (ItemValueMap.Part<AcceptedItemSteps.History> part : draft.earlier.of(one.items())) {
            one.follows |= !part.value().steps().isEmpty();
            one.predictable &= part.value().predictable();
        }
    }

    private static boolean holds(MovementDraft draft, List<SelectionBrandShare> shares) {
        return shares.stream()
                .allMatch(share -> new ChainRefusalPredictor(
                                draft.goods, share.party().id(), share.own())
                        .items(AuthorisableAct.SHIP, share.items(), "")
                        .isEmpty());
    }

    private void findTarget(MovementDraft draft, PlannedStep one, String name) {
        boolean exists = draft.unitId(name).flatMap(draft.goods::unit).isPresent();
        MovementAction.Pack.Target wanted =
                one.action() instanceof MovementAction.Pack pack ? pack.target() : MovementAction.Pack.Target.KNOWN;
        if (!exists && wanted != MovementAction.Pack.Target.NEW) {
            Optional<String> number = UnitLabelRepository.numberIn(name);
            if (wanted == MovementAction.Pack.Target.KNOWN || number.isEmpty()) {
                one.refuseTarget(new MovementRefusal(
                        name, number.isEmpty() && Sscc.isMeant(name) ? "capture.sscc-check" : "capture.unknown-unit"));
                return;
            }
            // the number has an id already if an earlier step packs it too, or the chain has refused its packing
            draft.createUnit(name, draft.unitId(name).orElseGet(idGenerator::next), number.get());
        }
        one.target = draft.unitId(name).orElseThrow();
        if (one.action() instanceof MovementAction.Pack pack) {
            pack.label().ifPresent(label -> draft.labels.put(one.target, label.value()));
        }
    }
}
