package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Packs by scanning: items until the case is full, then its label. Each scan is checked and stored at once, so that a wrong item is found while it
 * is in the packer's hand, and a closed browser loses nothing. Each step returns its refusals, and none when it was taken.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ScanPackingService {
    private final UnitOfWork unitOfWork;
    private final PackingRuleChecker packingRuleChecker;
    private final MovementService movementService;
    private final SsccService ssccService;
    private final MovementRoles movementRoles;
    private final PackingStationRepository packingStationRepository;

    @Inject
    ScanPackingService(
            UnitOfWork unitOfWork,
            PackingRuleChecker packingRuleChecker,
            MovementService movementService,
            SsccService ssccService,
            MovementRoles movementRoles,
            PackingStationRepository packingStationRepository) {
        this.unitOfWork = unitOfWork;
        this.packingRuleChecker = packingRuleChecker;
        this.movementService = movementService;
        this.ssccService = ssccService;
        this.movementRoles = movementRoles;
        this.packingStationRepository = packingStationRepository;
    }

    /** The signed-in person's station. */
    public Optional<PackingStation> station() {
        return unitOfWork.inTransaction(
                () -> packingStationRepository.lock(unitOfWork.user().accountId()));
    }

    /** What is printed on the items of the open case. */
    public List<String> labels(PackingStation station) {
        return station.items().stream().map(packingRuleChecker::label).toList();
    }

    public List<MovementRefusal> start(PackingStation.Setup setup) {
        if (!movementRoles.allow(AuthorisableAct.RELEASE)) {
            return refused("line.no-right");
        } else if (setup.itemsPerCase() < 1
                || setup.itemsPerCase() > PackingStation.ITEMS_PER_CASE_MAX
                || setup.casesPerPallet() < 0
                || setup.casesPerPallet() > PackingStation.CASES_PER_PALLET_MAX) {
            return refused("line.sizes", PackingStation.ITEMS_PER_CASE_MAX, PackingStation.CASES_PER_PALLET_MAX);
        } else if (!setup.lot().isEmpty() && !LotRepository.isLabel(setup.lot())) {
            return refused("capture.lot-form");
        } else if (setup.numbered() && !ssccService.isPossibleForAnyBrand()) {
            return refused("line.no-numbers");
        }
        return unitOfWork.inTransaction(() -> {
            if (packingStationRepository.lock(unitOfWork.user().accountId()).isPresent()) {
                return refused("line.started");
            }
            packingStationRepository.store(
                    unitOfWork.user().accountId(),
                    new PackingStation(
                            setup, PackingStation.Awaited.ITEM, List.of(), LotDates.NONE, List.of(), List.of()),
                    unitOfWork.now());
            return List.of();
        });
    }

    /** Takes an item's code, or the label of the case or pallet that is full. */
    public List<MovementRefusal> scan(String text) {
        return atStation(station -> {
            if (station.awaits() == PackingStation.Awaited.ITEM) {
                return Sscc.isMeant(text) ? refused("line.item-awaited") : add(station, text);
            }
            return UnitNumber.read(text)
                    .filter(number -> !UnitNumber.isOwn(text)
                            || packingRuleChecker.read(List.of(text)).isEmpty())
                    .map(number -> label(station, number))
                    .orElseGet(() -> refused(Sscc.isMeant(text) ? "capture.sscc-check" : "line.label-awaited"));
        });
    }

    /** Closes the open case although it is not full or, without one, the pallet. */
    public List<MovementRefusal> close() {
        return atStation(station -> station.items().isEmpty() && station.cases().isEmpty()
                ? refused("line.nothing-open")
                : advance(station, station.closing(), List.of()));
    }

    /** Takes back an early closing, or else the last item of the open case. */
    public List<MovementRefusal> undo() {
        return atStation(station -> {
            List<Code> items = station.items();
            PackingStation reopened = station.withItems(items);
            if (!reopened.equals(station)) {
                return advance(station, reopened, List.of());
            }
            return items.isEmpty()
                    ? refused("line.nothing-to-undo")
                    : advance(station, station.withItems(items.subList(0, items.size() - 1)), List.of());
        });
    }

    /** Ends the work. The items of an open case stay unpacked, and the cases of an open pallet stay without one. */
    public void finish() {
        unitOfWork.inTransaction(() -> {
            packingStationRepository.delete(unitOfWork.user().accountId());
            return true;
        });
    }

    private List<MovementRefusal> add(PackingStation station, String text) {
        Optional<Code> code =
                Optional.ofNullable(packingRuleChecker.read(List.of(text)).get(text));
        if (code.isEmpty() && packingRuleChecker.isAmbiguous(text)) {
            return refused("capture.ambiguous");
        } else if (code.isEmpty()) {
            boolean keyboard = !packingRuleChecker
                    .ownItems(ScannedLabelText.onOtherKeyboards(text))
                    .isEmpty();
            return refused(keyboard ? "capture.keyboard" : "capture.mistyped");
        } else if (station.items().contains(code.get())) {
            return refused("line.scanned-twice");
        }
        List<Code> codes =
                Stream.concat(station.items().stream(), code.stream()).toList();
        Map<Code, IssuedItem> own = packingRuleChecker.ownItems(codes);
        IssuedItem item = own.get(code.get());
        PackingStation.Setup setup = station.setup();
        if (item == null) {
            return refused("line.not-own");
        } else if (own.values().stream().anyMatch(other -> !other.brand().equals(item.brand()))) {
            return refused("capture.one-brand");
        } else if (!setup.lot().isEmpty()
                && own.values().stream().anyMatch(other -> !other.productId().equals(item.productId()))) {
            return refused("line.other-product");
        }
        List<MovementRefusal> ofLabel = new ArrayList<>();
        MovementAction.Release release =
                LabelLotDateReader.of(station.release(), ScannedLabelText.of(text), ofLabel::add);
        // without a lot, a case can mix released items of several lots
        PackingStation next = station.withItems(codes).withDays(setup.lot().isEmpty() ? LotDates.NONE : release.days());
        return ofLabel.stream()
                .findFirst()
                .or(() -> packingRuleChecker.ofItem(item, release, setup.lot(), setup.where()))
                .map(List::of)
                .orElseGet(() -> advance(station, next, List.of()));
    }

    private List<MovementRefusal> label(PackingStation station, UnitNumber number) {
        if (!packingRuleChecker.inUse(Stream.of(number)).isEmpty()) {
            return List.of(PackingRuleChecker.numberInUse(number));
        }
        PackingStation.Setup setup = station.setup();
        boolean isCase = station.awaits() == PackingStation.Awaited.CASE_LABEL;
        List<PackedItem> items = IntStream.range(0, station.items().size())
                .mapToObj(at ->
                        new PackedItem(at + 1, station.items().get(at), number, Optional.empty(), station.release()))
                .toList();
        PackingRuleChecker.Plan plan = isCase
                ? packingRuleChecker.ofItems(items, packingRuleChecker.ownItems(station.items()), setup.where())
                : packingRuleChecker.ofCases(station.cases(), number, setup.where());
        if (plan.refusals().isEmpty()) {
            return advance(station, station.labelled(number), List.of(plan.steps()));
        }
        // goods that have moved since their scan would block the station for good
        PackingStation rest = isCase
                ? station.withItems(without(station.items(), plan.refusals().keySet()))
                : station.withCases(without(station.cases(), plan.refusals().keySet()));
        List<MovementRefusal> notStored = advance(station, rest, List.of());
        return notStored.isEmpty()
                ? Stream.concat(plan.refusals().values().stream(), refused("line.take-out").stream())
                        .toList()
                : notStored;
    }

    private static <T> List<T> without(List<T> goods, Set<Integer> places) {
        return IntStream.range(0, goods.size())
                .filter(at -> !places.contains(at + 1))
                .mapToObj(goods::get)
                .toList();
    }

    /** Stores the next state together with its records, and then numbers a unit that has become full. */
    private List<MovementRefusal> advance(PackingStation from, PackingStation to, List<ValidatedSteps> lists) {
        List<MovementRefusal> refusals = movementService.recordAll(lists, () -> {
            if (!packingStationRepository.lock(unitOfWork.user().accountId()).equals(Optional.of(from))) {
                return Optional.of(new MovementRefusal("", "line.two-scanners"));
            }
            packingStationRepository.store(unitOfWork.user().accountId(), to, unitOfWork.now());
            return Optional.empty();
        });
        if (!refusals.isEmpty()
                || to.awaits() == PackingStation.Awaited.ITEM
                || !to.setup().numbered()) {
            return refusals;
        }
        return packingRuleChecker
                .brandAt(to)
                .flatMap(brand -> ssccService.nextOf(brand, 1).stream().findFirst())
                .map(number -> label(to, UnitNumber.of(number)))
                .orElseGet(() -> refused("line.no-numbers"));
    }

    private List<MovementRefusal> atStation(Function<PackingStation, List<MovementRefusal>> step) {
        return station().map(step).orElseGet(() -> refused("line.not-started"));
    }

    private static List<MovementRefusal> refused(String code, Object... arguments) {
        return List.of(new MovementRefusal("", code).withArguments(arguments));
    }
}
