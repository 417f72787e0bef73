package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows who has each item and what is packed into what, as far as that decides who must hear of an entry. It ignores corrections: the holder before
 * the corrected entry is still named here, or no longer counts itself as the holder. A party that is named needlessly finds nothing that it may see.
 */
final class GoodsHolderTracker {

    private final SubjectFollowerPartyRepository subjects;
    private final ItemRunBuffer runs;
    private final TrackedItemHolderRepository trackedItemHolderRepository;
    private final TrackedUnitHolderRepository trackedUnitHolderRepository;
    private final ShippedUnitRepository shippedUnitRepository;
    private final List<List<Object>> unitSteps = new ArrayList<>();

    GoodsHolderTracker(
            ReadModelQueries readModelQueries,
            ItemRunTableRepository itemRunTableRepository,
            TrackedItemHolderRepository trackedItemHolderRepository,
            TrackedUnitHolderRepository trackedUnitHolderRepository,
            ShippedUnitRepository shippedUnitRepository,
            SubjectFollowerPartyRepository subjects,
            BlockEntrySlice block) {
        this.trackedItemHolderRepository = trackedItemHolderRepository;
        this.trackedUnitHolderRepository = trackedUnitHolderRepository;
        this.shippedUnitRepository = shippedUnitRepository;

        this.subjects = subjects;
        this.runs = itemRunTableRepository.buffer(ItemRunTable.ROUTING);
        List<BatchItems> named = block.entries().stream()
                .flatMap(line -> line.namedItems().stream())
                .toList();
        runs.preload(named);
        subjects.preload(named.stream().map(BatchItems::batch).toList());
    }

    /** Applies a movement; returns the brand and the parties that it concerns. */
    Set<PartyId> move(MovementStatement movement, EntryPosition line) {
        Set<PartyId> parties = movement.goods() instanceof EventGoods.OfUnit unit
                ? moveUnit(movement, unit.unit(), line)
                : change(line.looseItems(), state -> after(movement, line.author(), state));
        if (movement instanceof ShipStatement ship) {
            parties.add(new PartyId(ship.to()));
            ship.from().map(PartyId::new).ifPresent(parties::add);
        }
        return parties;
    }

    private Set<PartyId> moveUnit(MovementStatement movement, String unit, EntryPosition line) {
        runs.flush();
        List<String> within = within(unit);
        Set<PartyId> brand = subjects.of(unit);
        if (movement instanceof ShipStatement ship
                && !brand.contains(new PartyId(ship.to()))
                && !ship.from().orElse(line.author().value()).equals(ship.to())) {
            shippedUnitRepository.store(line.leaf(), within);
        }
        step(unit, movement instanceof ShipStatement ship ? new PartyId(ship.to()) : PartyId.NONE, line);
        List<BatchItems> contents = trackedItemHolderRepository.itemsInUnits(within);
        Set<PartyId> parties =
                change(contents, state -> after(movement, line.author(), state).withUnit(state.unit()));
        parties.addAll(brand);
        return parties;
    }

    private List<String> within(String unit) {
        List<String> all = new ArrayList<>();
        List<String> level = List.of(unit);
        while (!level.isEmpty()) {
            all.addAll(level);
            level = trackedUnitHolderRepository.unitsInside(level);
        }
        return all;
    }

    private static ItemState after(MovementStatement movement, PartyId author, ItemState state) {
        return switch (movement) {
            case ReleaseStatement release -> heldBy(author, state);
            case CommissionStatement commission -> heldBy(author, state);
            case ReceiveStatement receive -> heldBy(author, state);
            case ReturnStatement back -> heldBy(author, state);
            // the addressee from which a brand takes goods back must hear of the brand's receipt
            case ShipStatement ship
            when ship.from().filter(ship.to()::equals).isPresent()
                    && !state.addressee().isEmpty() ->
                state.withCustodian(state.addressee())
                        .withAddressee(new PartyId(ship.to()))
                        .withUnit("");
            case ShipStatement ship ->
                state.withCustodian(ship.from().map(PartyId::new).orElse(author))
                        .withAddressee(new PartyId(ship.to()))
                        .withUnit("");
            case SellStatement sell -> state.withUnit("");
            case CancelStatement cancel -> state.withUnit("");
            case DestroyStatement destroy -> state.withUnit("");
            case ObserveStatement observe -> state;
            case AssignLotStatement assignment -> state;
            case CorrectStatement correct -> state;
        };
    }

    private static ItemState heldBy(PartyId party, ItemState state) {
        return state.withCustodian(party).withAddressee(PartyId.NONE);
    }

    /** Applies a packing; returns the brand. Only the holder can pack, so it concerns nobody else. */
    Set<PartyId> pack(PackingStatement packing, EntryPosition line) {
        String around = packing instanceof PackGoodsStatement ? packing.unit() : "";
        List<String> inner = packing.contents().units();
        change(packing.contents().items(), state -> heldBy(line.author(), state).withUnit(around));
        if (around.isEmpty()) {
            trackedUnitHolderRepository.deleteAll(inner);
        } else {
            trackedUnitHolderRepository.insertAll(inner, around);
        }
        step(packing.unit(), PartyId.NONE, line);
        inner.forEach(id -> step(id, PartyId.NONE, line));
        Set<PartyId> brand = Stream.concat(
                        packing.contents().items().stream().map(BatchItems::batch),
                        inner.stream().limit(1))
                .flatMap(subject -> subjects.of(subject).stream())
                .collect(Collectors.toSet());
        subjects.add(packing.unit(), brand);
        return brand;
    }

    /** Applies an assembly or its opposite; returns the brands and holders of item and parts. */
    Set<PartyId> build(AssemblyStatement building, PartyId author) {
        Set<PartyId> parties = change(List.of(EntryPosition.only(building.item())), UnaryOperator.identity());
        parties.addAll(
                change(building.parts().items(), state -> heldBy(author, state).withUnit("")));
        building.parts().stock().forEach(some -> parties.addAll(subjects.of(some.lot())));
        return parties;
    }

    /** Applies an owner's entry; returns the brand and the last holder. */
    Set<PartyId> own(EntryPosition line) {
        return change(line.looseItems(), state -> state.withUnit(""));
    }

    /** Adds the entry to a unit's history. */
    void step(String unit, PartyId to, EntryPosition line) {
        unitSteps.add(List.of(
                unit,
                line.leaf(),
                line.statement().type(),
                line.author().value(),
                to.value(),
                line.entry(),
                line.time()));
    }

    /** Returns the brands of the items, and their holders and addressees before the change. */
    private Set<PartyId> change(List<BatchItems> items, UnaryOperator<ItemState> change) {
        Set<PartyId> parties = new HashSet<>();
        runs.preload(items);
        for (BatchItems some : items) {
            parties.addAll(subjects.of(some.batch()));
            for (IndexSpan span : ItemStateRun.spansOf(some)) {
                for (ItemStateRun run : runs.within(new BatchRef(some.batch()), span)) {
                    parties.add(run.state().custodian());
                    parties.add(run.state().addressee());
                }
                runs.change(new BatchRef(some.batch()), span, change);
            }
        }
        parties.remove(PartyId.NONE);
        return parties;
    }

    void flush() {
        runs.flush();
        trackedUnitHolderRepository.insertSteps(unitSteps);
        unitSteps.clear();
    }

    /** Holds what each {@link GoodsHolderTracker} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final ReadModelQueries readModelQueries;
        private final ItemRunTableRepository itemRunTableRepository;
        private final TrackedItemHolderRepository trackedItemHolderRepository;
        private final TrackedUnitHolderRepository trackedUnitHolderRepository;
        private final ShippedUnitRepository shippedUnitRepository;

        @Inject
        Factory(
                ReadModelQueries readModelQueries,
                ItemRunTableRepository itemRunTableRepository,
                TrackedItemHolderRepository trackedItemHolderRepository,
                TrackedUnitHolderRepository trackedUnitHolderRepository,
                ShippedUnitRepository shippedUnitRepository) {
            this.readModelQueries = readModelQueries;
            this.itemRunTableRepository = itemRunTableRepository;
            this.trackedItemHolderRepository = trackedItemHolderRepository;
            this.trackedUnitHolderRepository = trackedUnitHolderRepository;
            this.shippedUnitRepository = shippedUnitRepository;
        }

        GoodsHolderTracker create(SubjectFollowerPartyRepository subjects, BlockEntrySlice block) {
            return new GoodsHolderTracker(
                    readModelQueries,
                    itemRunTableRepository,
                    trackedItemHolderRepository,
                    trackedUnitHolderRepository,
                    shippedUnitRepository,
                    subjects,
                    block);
        }
    }
}
