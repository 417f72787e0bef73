package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.CorrectGoods;
import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.command.PackGoods;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.RecordStep;
import com.jitrace.app.goods.movement.command.ReleaseAndPackGoods;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.movement.command.StepForPartner;
import com.jitrace.app.goods.movement.command.TransferGoods;
import com.jitrace.app.goods.movement.command.UnpackGoods;
import com.jitrace.app.goods.movement.step.Action;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.outcome.MovementBlockReason;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectedItems;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Limits;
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
            case ReleaseGoods release -> release(who, release, values);
            case ReleaseRange release ->
                planAll(
                        who,
                        divided(release.items(), Limits.ENTRY_ITEMS_MAX)
                                .map(some -> step(Action.Release.of("", LotDates.NONE), some, release.where(), values))
                                .toList());
            case ShipGoods ship -> planOne(who, step(ship, false, values));
            case TransferGoods transfer ->
                planOne(who, new Step(0, new Action.Transfer(), transfer.goods(), Optional.of(transfer.to())));
            case ReceiveGoods receive -> planOne(who, step(receive, false, values));
            case SellGoods sell -> planOne(who, step(sell, false, values));
            case StepForPartner(MovementCommand step) -> planOne(who, step(step, true, values));
            case ReturnGoods back -> planOne(who, step(new Action.Return(), back.goods(), back.where(), values));
            case RecordStep step ->
                planOne(who, step(new Action.PackStep(step.step()), step.goods(), step.where(), values));
            case PackGoods pack -> pack(who, List.of(), pack);
            case ReleaseAndPackGoods both -> releaseAndPack(who, both.packing());
            case FillCases fill -> fill(who, fill);
            case UnpackGoods unpack ->
                planOne(who, new Step(0, new Action.Unpack(unpack.unit()), unpack.contents(), unpack.where()));
            case NameLotCommand name -> laterLots.plan(who, name);
            case CorrectGoods correct -> corrections.correct(who, correct);
            case CorrectRecord correct -> corrections.correct(who, correct.submission(), correct.where());
        };
    }

    /** Of a shipment, receipt or sale. */
    private static Step step(MovementCommand command, boolean forPartner, Map<String, String> values) {
        return switch (command) {
            case ShipGoods ship ->
                step(
                        new Action.Ship(ship.toParty(), ship.advice(), ship.partialCase(), forPartner),
                        ship.goods(),
                        ship.where(),
                        values);
            case ReceiveGoods receive -> step(new Action.Receive(forPartner), receive.goods(), receive.where(), values);
            case SellGoods sell ->
                new Step(0, new Action.Sell(forPartner), sell.goods(), Optional.of(sell.where()), sell.at(), values);
            default -> throw new IllegalArgumentException("not a shipment, receipt or sale: " + command);
        };
    }

    private static Step step(
            Action action, GoodsSelection goods, Optional<PlaceInput> where, Map<String, String> values) {
        return new Step(0, action, goods, where, Optional.empty(), values);
    }

    private MovementPlan planOne(SignedInUser who, Step step) {
        return planAll(who, List.of(step));
    }

    /** The refusals of a later act would only follow from those of the first. */
    private MovementPlan planAll(SignedInUser who, List<Step> named) {
        List<Step> steps = named.stream()
                .flatMap(step -> atSiteOfItsBrand(who, step).stream())
                .toList();
        if (steps.size() < named.size()) {
            return MovementPlan.refused("", "sites.of-other-brand");
        }
        CheckedSteps checked = checker.check(who.organisation(), steps);
        List<CheckedSteps.RefusedStep> refused = checked.refused();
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
    Optional<Step> atSiteOfItsBrand(SignedInUser who, Step step) {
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
                        .map(place -> new Step(
                                step.row(), step.action(), step.goods(), Optional.of(place), step.at(), step.values()));
    }

    /** Scanned labels can carry lots and days; each lot is then a step of its own. */
    private MovementPlan release(SignedInUser who, ReleaseGoods command, Map<String, String> values) {
        Action.Release stated = new Action.Release(command.lot(), command.days());
        if (!(command.goods() instanceof GoodsSelection.Codes(List<String> typed))
                || typed.isEmpty()
                || typed.size() > GoodsSelection.Codes.CODES_MAX) {
            return planOne(who, step(stated, command.goods(), command.where(), values));
        }
        List<MovementRefusal> faults = new ArrayList<>();
        Map<Map.Entry<Action.Release, String>, List<String>> byLot = StepRound.grouped(typed, text -> {
            ScannedLabelText label = ScannedLabelText.of(text);
            Action.Release release = LabelLotDateReader.of(stated, label, fault -> faults.add(fault.withSubject(text)));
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

    private MovementPlan pack(SignedInUser who, List<Step> before, PackGoods command) {
        Optional<UnitNumber> label = command.sscc().flatMap(UnitNumber::read);
        if (command.sscc().isPresent() && label.isEmpty()) {
            String typed = command.sscc().get();
            return MovementPlan.refused(typed, Sscc.isMeant(typed) ? "capture.sscc-check" : "capture.sscc");
        }
        Action.Pack.Target target = command.unit().isPresent() ? Action.Pack.Target.KNOWN : Action.Pack.Target.NEW;
        Step packing = new Step(
                0,
                new Action.Pack(command.unit().orElseGet(idGenerator::next), target, label, true),
                command.contents(),
                command.where());
        return planAll(who, Stream.concat(before.stream(), Stream.of(packing)).toList());
    }

    /** Releases the items that are not released yet, if that is the only obstacle. */
    private MovementPlan releaseAndPack(SignedInUser who, PackGoods command) {
        List<MovementRefusal> faults = new ArrayList<>();
        List<Step> releases = new ArrayList<>(labelledReleases(who, command, faults::add));
        MovementPlan plan = faults.isEmpty() ? pack(who, releases, command) : new MovementPlan.Refused(faults);
        // an answer names only the first refusals
        while (plan instanceof MovementPlan.Refused(List<MovementRefusal> refusals)
                && refusals.stream()
                        .allMatch(refusal -> refusal.code().equals(MovementBlockReason.NOT_RELEASED.code()))) {
            refusals.stream()
                    .map(refusal -> refusal.blocked().orElseThrow().goods())
                    .forEach(items -> releases.add(new Step(
                            0,
                            Action.Release.of("", LotDates.NONE),
                            new GoodsSelection.Range(items.ref(), items.first(), items.last()),
                            command.where())));
            plan = pack(who, releases, command);
        }
        return plan;
    }

    /** One for each item that is not released yet, and whose scanned label has a lot or days. */
    private List<Step> labelledReleases(SignedInUser who, PackGoods command, Consumer<MovementRefusal> faults) {
        if (!(command.contents() instanceof GoodsSelection.Codes(List<String> typed))
                || typed.size() > GoodsSelection.Codes.CODES_MAX) {
            return List.of();
        }
        Action.Release plain = Action.Release.of("", LotDates.NONE);
        List<Step> steps = typed.stream()
                .filter(text -> ScannedLabelText.code(text).isPresent() || !SelectedItems.isUnit(text))
                .map(text -> new Step(
                        0,
                        LabelLotDateReader.of(plain, ScannedLabelText.of(text), faults),
                        new GoodsSelection.Codes(List.of(text)),
                        command.where()))
                .filter(step -> !step.action().equals(plain))
                .toList();
        CheckedSteps checked = checker.check(who.organisation(), steps);
        checked.refused().stream()
                .map(CheckedSteps.RefusedStep::refusal)
                .filter(refusal -> !refusal.code().equals(MovementBlockReason.RELEASED.code())
                        && !refusal.code().equals("capture.no-unit"))
                .distinct()
                .forEach(faults);
        return checked.accepted();
    }

    /** The items are checked as one case first, so that a refusal uses up no numbers. */
    private MovementPlan fill(SignedInUser who, FillCases command) {
        CheckedSteps asOne = checker.check(
                who.organisation(),
                List.of(new Step(0, newUnit(Collections.emptyIterator()), command.items(), command.where())));
        if (!asOne.refused().isEmpty()) {
            return new MovementPlan.Refused(asOne.refused().getFirst().refusals());
        }
        OrganisationId brand = asOne.entries().getFirst().share().party().tenant();
        return new MovementPlan.Deferred(() -> {
            Iterator<Sscc> numbers = command.numbers()
                    .next(brand, command.cases() + (command.pallet() ? 1 : 0))
                    .iterator();
            List<Step> steps = new ArrayList<>();
            List<String> cases = new ArrayList<>();
            divided(command.items(), command.each()).forEach(items -> {
                Action.Pack packing = newUnit(numbers);
                cases.add(packing.unit());
                steps.add(new Step(0, packing, items, command.where()));
            });
            if (command.pallet()) {
                steps.add(new Step(0, newUnit(numbers), new GoodsSelection.Found(List.of(), cases), command.where()));
            }
            return planAll(who, steps);
        });
    }

    private Action.Pack newUnit(Iterator<Sscc> numbers) {
        return new Action.Pack(
                idGenerator.next(),
                Action.Pack.Target.NEW,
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
