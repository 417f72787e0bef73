package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.CorrectGoodsCommand;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.FillCasesCommand;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.MovementOnBehalfCommand;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.RecordStepCommand;
import com.jitrace.app.goods.movement.command.ReleaseAndPackCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.movement.command.SiteTransferCommand;
import com.jitrace.app.goods.movement.command.UnpackGoodsCommand;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.ChainLimits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Turns a command into its steps, and plans all of them or none. It checks no roles. */
@ApplicationScoped
class MovementPlanner {

    private final StepChecker checker;
    private final StepWriter writer;
    private final LaterLotPlanner laterLots;
    private final CorrectionPlanner corrections;
    private final IdGenerator idGenerator;
    private final SelectionResolver resolver;

    @Inject
    MovementPlanner(
            StepChecker checker,
            StepWriter writer,
            LaterLotPlanner laterLots,
            CorrectionPlanner corrections,
            IdGenerator idGenerator,
            SelectionResolver resolver) {
        this.resolver = resolver;
        this.checker = checker;
        this.writer = writer;
        this.laterLots = laterLots;
        this.corrections = corrections;
        this.idGenerator = idGenerator;
    }

    MovementPlan plan(SignedInUser who, MovementCommand command, Map<String, String> values) {
        return switch (command) {
            case ReleaseGoodsCommand release -> release(who, release, values);
            case ReleaseRangeCommand release ->
                planAll(
                        who,
                        divided(release.items(), ChainLimits.ENTRY_ITEMS_MAX)
                                .map(some -> step(
                                        MovementAction.Release.of("", LotDates.NONE), some, release.where(), values))
                                .toList());
            case ShipGoodsCommand ship -> planOne(who, step(ship, false, values));
            case SiteTransferCommand transfer ->
                planOne(
                        who,
                        new MovementStep(
                                0, new MovementAction.Transfer(), transfer.goods(), Optional.of(transfer.to())));
            case ReceiveGoodsCommand receive -> planOne(who, step(receive, false, values));
            case SellGoodsCommand sell -> planOne(who, step(sell, false, values));
            case MovementOnBehalfCommand(MovementCommand step) -> planOne(who, step(step, true, values));
            case ReturnGoodsCommand back ->
                planOne(who, step(new MovementAction.Return(), back.goods(), back.where(), values));
            case RecordStepCommand step ->
                planOne(
                        who,
                        new MovementStep(
                                0,
                                new MovementAction.PackStep(step.step()),
                                step.goods(),
                                step.where(),
                                step.at(),
                                values));
            case PackGoodsCommand pack -> pack(who, List.of(), pack);
            case ReleaseAndPackCommand both -> releaseAndPack(who, both.packing());
            case FillCasesCommand fill -> fill(who, fill);
            case UnpackGoodsCommand unpack ->
                planOne(
                        who,
                        new MovementStep(
                                0, new MovementAction.Unpack(unpack.unit()), unpack.contents(), unpack.where()));
            case NameLotCommand name -> laterLots.plan(who, name);
            case CorrectGoodsCommand correct -> corrections.correct(who, correct);
            case CorrectRecordCommand correct -> corrections.correct(who, correct.submission(), correct.where());
        };
    }

    /** Of a shipment, receipt or sale. */
    private static MovementStep step(MovementCommand command, boolean forPartner, Map<String, String> values) {
        return switch (command) {
            case ShipGoodsCommand ship ->
                step(
                        new MovementAction.Ship(ship.toParty(), ship.advice(), ship.partialCase(), forPartner),
                        ship.goods(),
                        ship.where(),
                        values);
            case ReceiveGoodsCommand receive ->
                step(new MovementAction.Receive(forPartner), receive.goods(), receive.where(), values);
            case SellGoodsCommand sell ->
                new MovementStep(
                        0,
                        new MovementAction.Sell(forPartner),
                        sell.goods(),
                        Optional.of(sell.where()),
                        sell.at(),
                        values);
            default -> throw new IllegalArgumentException("not a shipment, receipt or sale: " + command);
        };
    }

    private static MovementStep step(
            MovementAction action, GoodsSelection goods, Optional<PlaceInput> where, Map<String, String> values) {
        return new MovementStep(0, action, goods, where, Optional.empty(), values);
    }

    private MovementPlan planOne(SignedInUser who, MovementStep step) {
        return planAll(who, List.of(step));
    }

    /** The refusals of a later act would only follow from those of the first. */
    private MovementPlan planAll(SignedInUser who, List<MovementStep> named) {
        List<MovementStep> steps = named.stream()
                .flatMap(step -> atSiteOfItsBrand(who, step).stream())
                .toList();
        if (steps.size() < named.size()) {
            return MovementPlan.refused("", "sites.of-other-brand");
        }
        ValidatedSteps checked = checker.check(who.organisation(), steps);
        List<ValidatedSteps.RefusedStep> refused = checked.refused();
        return refused.isEmpty()
                ? new MovementPlan.Deferred(() -> new MovementPlan.Ready(writer.of(who, checked)))
                : new MovementPlan.Refused(refused.stream()
                        .filter(one ->
                                one.step().act() == refused.getFirst().step().act())
                        .flatMap(one -> one.refusals().stream())
                        .distinct()
                        .toList());
    }

    /** Empty if the step's site is one that only other brands have listed. */
    Optional<MovementStep> atSiteOfItsBrand(SignedInUser who, MovementStep step) {
        Map<OrganisationId, PlaceInput> byBrand =
                step.where().map(PlaceInput::byBrand).orElse(Map.of());
        if (byBrand.isEmpty()) {
            return Optional.of(step);
        }
        List<Optional<PlaceInput>> places = resolver.resolve(who.organisation(), step.goods()).shares().stream()
                .map(share -> Optional.ofNullable(byBrand.get(share.party().tenant())))
                .distinct()
                .toList();
        // without known goods, the check says what is wrong
        return places.isEmpty()
                ? Optional.of(step)
                : places.getFirst()
                        .filter(place -> places.size() == 1)
                        .map(place -> new MovementStep(
                                step.row(), step.action(), step.goods(), Optional.of(place), step.at(), step.values()));
    }

    /** Scanned labels can carry lots and days; each lot is then a step of its own. */
    private MovementPlan release(SignedInUser who, ReleaseGoodsCommand command, Map<String, String> values) {
        MovementAction.Release stated = new MovementAction.Release(command.lot(), command.days());
        if (!(command.goods() instanceof GoodsSelection.Codes(List<String> typed))
                || typed.isEmpty()
                || typed.size() > GoodsSelection.Codes.CODES_MAX) {
            return planOne(who, step(stated, command.goods(), command.where(), values));
        }
        List<MovementRefusal> faults = new ArrayList<>();
        Map<Map.Entry<MovementAction.Release, String>, List<String>> byLot =
                IndependentStepGroup.grouped(typed, text -> {
                    ScannedLabelText label = ScannedLabelText.of(text);
                    MovementAction.Release release =
                            LabelLotDateReader.of(stated, label, fault -> faults.add(fault.withSubject(text)));
                    return Map.entry(release, release.equals(stated) ? "" : label.gtin());
                });
        return faults.isEmpty()
                ? planAll(
                        who,
                        byLot.entrySet().stream()
                                .map(lot -> step(
                                        lot.getKey().getKey(),
                                        new GoodsSelection.Codes(lot.getValue()),
                                        command.where(),
                                        values))
                                .toList())
                : new MovementPlan.Refused(faults);
    }

    private MovementPlan pack(SignedInUser who, List<MovementStep> before, PackGoodsCommand command) {
        Optional<UnitNumber> label = command.sscc().flatMap(UnitNumber::read);
        if (command.sscc().isPresent() && label.isEmpty()) {
            String typed = command.sscc().get();
            return MovementPlan.refused(typed, Sscc.isMeant(typed) ? "capture.sscc-check" : "capture.sscc");
        }
        MovementAction.Pack.Target target =
                command.unit().isPresent() ? MovementAction.Pack.Target.KNOWN : MovementAction.Pack.Target.NEW;
        MovementStep packing = new MovementStep(
                0,
                new MovementAction.Pack(command.unit().orElseGet(idGenerator::next), target, label, true),
                command.contents(),
                command.where());
        return planAll(who, Stream.concat(before.stream(), Stream.of(packing)).toList());
    }

    /** Releases the items that are not released yet, if that is the only obstacle. */
    private MovementPlan releaseAndPack(SignedInUser who, PackGoodsCommand command) {
        List<MovementRefusal> faults = new ArrayList<>();
        List<MovementStep> releases = new ArrayList<>(labelledReleases(who, command, faults::add));
        MovementPlan plan = faults.isEmpty() ? pack(who, releases, command) : new MovementPlan.Refused(faults);
        // an answer names only the first refusals
        while (plan instanceof MovementPlan.Refused(List<MovementRefusal> refusals)
                && refusals.stream()
                        .allMatch(refusal -> refusal.code().equals(MovementRefusalReason.NOT_RELEASED.code()))) {
            refusals.stream()
                    .map(refusal -> refusal.blocked().orElseThrow().goods())
                    .forEach(items -> releases.add(new MovementStep(
                            0,
                            MovementAction.Release.of("", LotDates.NONE),
                            new GoodsSelection.Range(items.ref(), items.first(), items.last()),
                            command.where())));
            plan = pack(who, releases, command);
        }
        return plan;
    }

    /** One for each item that is not released yet, and whose scanned label has a lot or days. */
    private List<MovementStep> labelledReleases(
            SignedInUser who, PackGoodsCommand command, Consumer<MovementRefusal> faults) {
        if (!(command.contents() instanceof GoodsSelection.Codes(List<String> typed))
                || typed.size() > GoodsSelection.Codes.CODES_MAX) {
            return List.of();
        }
        MovementAction.Release plain = MovementAction.Release.of("", LotDates.NONE);
        List<MovementStep> steps = typed.stream()
                .filter(text -> ScannedLabelText.code(text).isPresent() || !SelectedItems.isUnit(text))
                .map(text -> new MovementStep(
                        0,
                        LabelLotDateReader.of(plain, ScannedLabelText.of(text), faults),
                        new GoodsSelection.Codes(List.of(text)),
                        command.where()))
                .filter(step -> !step.action().equals(plain))
                .toList();
        ValidatedSteps checked = checker.check(who.organisation(), steps);
        checked.refused().stream()
                .map(ValidatedSteps.RefusedStep::refusal)
                .filter(refusal -> !refusal.code().equals(MovementRefusalReason.RELEASED.code())
                        && !refusal.code().equals("capture.no-unit"))
                .distinct()
                .forEach(faults);
        return checked.accepted();
    }

    /** The items are checked as one case first, so that a refusal uses up no numbers. */
    private MovementPlan fill(SignedInUser who, FillCasesCommand command) {
        ValidatedSteps asOne = checker.check(
                who.organisation(),
                List.of(new MovementStep(0, newUnit(Collections.emptyIterator()), command.items(), command.where())));
        if (!asOne.refused().isEmpty()) {
            return new MovementPlan.Refused(asOne.refused().getFirst().refusals());
        }
        OrganisationId brand = asOne.entries().getFirst().share().party().tenant();
        return new MovementPlan.Deferred(() -> {
            Iterator<Sscc> numbers = command.numbers()
                    .next(brand, command.cases() + (command.pallet() ? 1 : 0))
                    .iterator();
            List<MovementStep> steps = new ArrayList<>();
            List<String> cases = new ArrayList<>();
            divided(command.items(), command.each()).forEach(items -> {
                MovementAction.Pack packing = newUnit(numbers);
                cases.add(packing.unit());
                steps.add(new MovementStep(0, packing, items, command.where()));
            });
            if (command.pallet()) {
                steps.add(new MovementStep(
                        0, newUnit(numbers), new GoodsSelection.Found(List.of(), cases), command.where()));
            }
            return planAll(who, steps);
        });
    }

    private MovementAction.Pack newUnit(Iterator<Sscc> numbers) {
        return new MovementAction.Pack(
                idGenerator.next(),
                MovementAction.Pack.Target.NEW,
                numbers.hasNext() ? Optional.of(UnitNumber.of(numbers.next())) : Optional.empty(),
                false);
    }

    /** At least one range, so that one that ends before it begins is refused. */
    private static Stream<GoodsSelection.Range> divided(GoodsSelection.Range all, int itemsEach) {
        return LongStream.iterate(
                        all.first(), first -> first <= Math.max(all.first(), all.last()), first -> first + itemsEach)
                .mapToObj(first -> new GoodsSelection.Range(
                        all.ref(), (int) first, (int) Math.min(all.last(), first + itemsEach - 1)));
    }
}
