package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.MovementList;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.PackGoods;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.goods.selection.VisibleCodes;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the rules for movements about what a line has packed. Items that are not released yet are released with their packing. */
@ApplicationScoped
class CheckingPackings {
    private static final String PACK = "pack";

    /** @param lists to be recorded in this order, if there is no fault */
    record Plan(List<MovementList.Checked> lists, List<LineFault> faults) {}

    private final UnitOfWork unitOfWork;
    private final VisibleCodes visibleCodes;
    private final SelectionResolver resolver;
    private final RecordingMovements movements;
    private final Lots lots;

    @Inject
    CheckingPackings(
            UnitOfWork unitOfWork,
            VisibleCodes visibleCodes,
            SelectionResolver resolver,
            RecordingMovements movements,
            Lots lots) {
        this.lots = lots;
        this.unitOfWork = unitOfWork;
        this.visibleCodes = visibleCodes;
        this.resolver = resolver;
        this.movements = movements;
    }

    /** The signed-in brand's own items among these codes. */
    Map<Code, IssuedItem> ownItems(List<Code> codes) {
        OrganisationId brand = unitOfWork.user().organisation();
        Map<Code, IssuedItem> items = new HashMap<>(visibleCodes.locate(brand, codes));
        items.values().removeIf(item -> !item.brand().equals(brand));
        return items;
    }

    /** Those of these numbers that a case or pallet has already. */
    Set<String> inUse(Stream<Sscc> numbers) {
        return resolver.unitIds(
                        unitOfWork.user().organisation(),
                        numbers.map(Sscc::value).collect(Collectors.toSet()))
                .keySet();
    }

    /** Items into new cases, and these onto new or known pallets. Each case must be whole among the items. */
    Plan ofItems(List<PackedItem> items, Optional<PlaceInput> where) {
        Map<Code, IssuedItem> own =
                ownItems(items.stream().map(PackedItem::code).toList());
        long now = unitOfWork.now();
        Map<Integer, Refusal> refusals = new TreeMap<>();
        List<MovementList.Row> releases = new ArrayList<>();
        List<MovementList.Row> packings = new ArrayList<>();
        Set<Sscc> cases = new HashSet<>();
        for (PackedItem item : items) {
            if (!own.containsKey(item.code())) {
                refusals.put(item.line(), new Refusal(item.code().value(), "line.not-own"));
                continue;
            }
            MovementList.Named named = new MovementList.Named(Optional.of(own.get(item.code())), "");
            releases.add(new MovementList.Row(item.line(), named, where, now, item.lot()));
            packings.add(new MovementList.Row(
                    item.line(), named, where, now, item.inCase().value()));
            if (cases.add(item.inCase()) && item.pallet().isPresent()) {
                // rows need different numbers, so that of a case is the negative line of its first item
                packings.add(onPallet(-item.line(), item.inCase(), item.pallet().get(), where, now));
            }
        }
        Set<String> taken = inUse(cases.stream());
        items.stream()
                .filter(item -> taken.contains(item.inCase().value()))
                .forEach(item -> refusals.put(item.line(), numberInUse(item.inCase())));
        packings.removeIf(row -> refusals.containsKey(Math.abs(row.row())));
        MovementList.Checked packing = movements.checkAsReleased(new MovementList(PACK, packings));
        packing.refusals().forEach((row, refused) -> refusals.putIfAbsent(Math.abs(row), refused.refusal()));
        MovementList.Checked release = checkRelease(releases, refusals);
        return new Plan(
                List.of(release, packing),
                items.stream()
                        .flatMap(item -> Stream.ofNullable(refusals.get(item.line()))
                                .map(refusal -> new LineFault(item.line(), aboutOne(refusal, item.code()))))
                        .toList());
    }

    /** Recorded cases onto a pallet; a fault's line is the case's place in the list, from 1. */
    Plan ofCases(List<Sscc> cases, Sscc pallet, Optional<PlaceInput> where) {
        long now = unitOfWork.now();
        MovementList.Checked packing = movements.check(new MovementList(
                PACK,
                IntStream.range(0, cases.size())
                        .mapToObj(at -> onPallet(at + 1, cases.get(at), pallet, where, now))
                        .toList()));
        return new Plan(
                List.of(packing),
                packing.refusals().entrySet().stream()
                        .map(row -> new LineFault(row.getKey(), row.getValue().refusal()))
                        .toList());
    }

    /** Why one item cannot be packed, before its case has a number. */
    Optional<Refusal> ofItem(IssuedItem item, String lot, Optional<PlaceInput> where) {
        Selection one = new Selection.Range(item.ref(), item.index(), item.index());
        Map<Integer, Refusal> refusals = new HashMap<>();
        checkRelease(
                List.of(new MovementList.Row(
                        1, new MovementList.Named(Optional.of(item), ""), where, unitOfWork.now(), lot)),
                refusals);
        return Stream.concat(
                        movements.check(new PackGoods(one, Optional.empty(), Optional.empty(), where)).stream()
                                .filter(refusal -> !refusal.code().equals(BlockReason.NOT_RELEASED.code())),
                        refusals.values().stream())
                .findFirst()
                .map(refusal -> aboutOne(refusal, item.code()));
    }

    static Refusal numberInUse(Sscc number) {
        return new Refusal(number.value(), "line.number-in-use").withArguments(number.value());
    }

    private static MovementList.Row onPallet(int row, Sscc inCase, Sscc pallet, Optional<PlaceInput> where, long now) {
        return new MovementList.Row(
                row, new MovementList.Named(Optional.empty(), inCase.value()), where, now, pallet.value());
    }

    /** An item that is released already is only packed, unless the line names a lot that the record does not have for it. */
    private MovementList.Checked checkRelease(List<MovementList.Row> rows, Map<Integer, Refusal> refusals) {
        MovementList.Checked release = movements.check(new MovementList("release", rows));
        Map<List<String>, BitSet> itemsOfLots = new HashMap<>();
        for (MovementList.Row row : rows) {
            MovementList.RowRefusal refused = release.refusals().get(row.row());
            IssuedItem item = row.named().item().orElseThrow();
            if (refused != null && !refused.refusal().code().equals(BlockReason.RELEASED.code())) {
                refusals.putIfAbsent(row.row(), refused.refusal());
            } else if (refused != null
                    && !row.other().isEmpty()
                    && !itemsOfLots
                            .computeIfAbsent(List.of(item.ref(), row.other()), key -> inLot(item, row.other()))
                            .get(item.index())) {
                refusals.putIfAbsent(
                        row.row(), new Refusal(item.code().value(), "line.other-lot").withArguments(row.other()));
            }
        }
        return release;
    }

    /** The items of this one's batch that the record has in the lot. */
    private BitSet inLot(IssuedItem item, String label) {
        return unitOfWork.inOwnDatabase(session -> {
            BitSet items = new BitSet();
            lots.find(session, item.productId(), label)
                    .ifPresent(lot -> Sql.of(
                                    "SELECT first_index, last_index FROM rm_run WHERE ref = ? AND lot = ?",
                                    item.ref(),
                                    lot.id())
                            .list(session, row -> new Run.Span(row.getInt(1), row.getInt(2)))
                            .forEach(span -> items.set(span.first(), span.last() + 1)));
            return items;
        });
    }

    /** The rules speak of ranges of item numbers, which no label shows. */
    private static Refusal aboutOne(Refusal refusal, Code code) {
        return refusal.blocked()
                .filter(blocked -> blocked.goods().isItems())
                .map(blocked -> new BlockedGoods(
                        blocked.why(),
                        NamedGoods.items(
                                code.ref(),
                                blocked.goods().first(),
                                blocked.goods().first()),
                        blocked.other(),
                        blocked.remedy()))
                .map(one -> new Refusal(
                        code.value(), refusal.code(), Optional.of(one), refusal.region(), refusal.arguments()))
                .orElse(refusal);
    }
}
