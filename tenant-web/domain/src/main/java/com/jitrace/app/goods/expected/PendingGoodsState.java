package com.jitrace.app.goods.expected;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The expected state of goods once the organisation's own uncertified steps are certified: the state that its next step will meet. */
public final class PendingGoodsState {
    /** The status of items that an uncertified step changes in a way that this class does not predict. */
    public static final String UNSURE = "?";

    /**
     * The expected state of a unit.
     *
     * @param inside the unit that directly contains it, or ""
     * @param sure false when an uncertified step changes it in a way that this class does not predict
     */
    public record UnitState(ItemState.Custody custody, String inside, boolean sure) {
        public boolean isTopmost() {
            return inside.isEmpty();
        }
    }

    private final Function<String, Optional<UnitState>> certified;
    private final ItemValueMap<ItemState> states = new ItemValueMap<>(ItemState.UNTOLD);
    private final Map<String, Optional<UnitState>> units = new HashMap<>();

    /** By unit, all that was ever seen in it. The states say what still is. */
    private final Map<String, Set<BatchItems>> packedItems = new HashMap<>();

    private final Map<String, Set<String>> packedUnits = new HashMap<>();
    private boolean reliable = true;

    /** @param certified looks up the certified state of a unit */
    public PendingGoodsState(Function<String, Optional<UnitState>> certified) {
        this.certified = certified;
    }

    /** Adds the certified states of items; call it before {@link #expect}. */
    public void know(BatchRef ref, List<ItemStateRun> runs) {
        for (ItemStateRun run : runs) {
            states.put(ref, run.first(), run.last(), run.state());
            if (!run.state().unit().isEmpty()) {
                itemsOnceIn(run.state().unit())
                        .add(new BatchItems(ref.value(), IndexRanges.of(run.first(), run.last())));
            }
        }
    }

    private Set<BatchItems> itemsOnceIn(String unit) {
        return packedItems.computeIfAbsent(unit, first -> new HashSet<>());
    }

    void knowInside(String unit, String inner) {
        packedUnits.computeIfAbsent(unit, first -> new LinkedHashSet<>()).add(inner);
    }

    void markUnreliable() {
        reliable = false;
    }

    /** False when the organisation has too many uncertified steps to apply them all. */
    public boolean isReliable() {
        return reliable;
    }

    /** The expected states of these items; unknown ones are {@link ItemState#UNTOLD}. */
    public List<ItemValueMap.Part<ItemState>> states(List<BatchItems> items) {
        return states.of(items);
    }

    /** The items directly in a unit whose contents were read. */
    public List<BatchItems> itemsIn(String unit) {
        return ItemListJoiner.joined(states.of(packedItems.getOrDefault(unit, Set.of())).stream()
                .filter(part -> part.value().unit().equals(unit))
                .map(ItemValueMap.Part::items));
    }

    /** The units directly in it. */
    public Stream<String> unitsIn(String unit) {
        return packedUnits.getOrDefault(unit, Set.of()).stream()
                .filter(inner -> around(inner).equals(unit));
    }

    /** The items in it, at any depth. */
    public List<BatchItems> contents(String unit) {
        List<String> all = new ArrayList<>(List.of(unit));
        for (int next = 0; next < all.size(); next++) {
            unitsIn(all.get(next)).forEach(all::add);
        }
        return ItemListJoiner.joined(all.stream().flatMap(one -> itemsIn(one).stream()));
    }

    /** The unit that directly contains it, or "". */
    public String around(String unit) {
        return unit(unit).map(UnitState::inside).orElse("");
    }

    public Optional<UnitState> unit(String id) {
        return units.computeIfAbsent(id, certified);
    }

    /** The outermost unit that contains it, or the unit itself. */
    public Optional<UnitState> topmost(String id) {
        return unit(outermost(id));
    }

    /** The id of the outermost unit that contains it, or its own. */
    public String outermost(String id) {
        return outwards(id).getLast();
    }

    /** The unit and those around it, innermost first; empty for "". */
    public List<String> outwards(String id) {
        return Stream.iterate(id, unit -> !unit.isEmpty(), this::around).toList();
    }

    /** The expected custody of an item; a packed item has the custody of its outermost unit. */
    public Optional<ItemState.Custody> custody(ItemState state) {
        if (state.unit().isEmpty()) {
            return Optional.of(state.custody());
        }
        return topmost(state.unit()).filter(UnitState::sure).map(UnitState::custody);
    }

    /** The same, also if an uncertified step may change it. */
    public ItemState.Custody bestKnownCustody(ItemState state) {
        return state.unit().isEmpty()
                ? state.custody()
                : topmost(state.unit()).map(UnitState::custody).orElse(state.custody());
    }

    /** Applies one more uncertified step. */
    public void expect(PartyId author, Statement step) {
        if (step instanceof MovementStatement movement) {
            move(author, movement);
        } else if (step instanceof PackingStatement packing) {
            pack(author, packing);
        } else if (step instanceof AssemblyStatement building) {
            states.change(building.parts().items(), state -> state.withStatus(UNSURE));
            unsure(building.item());
        } else if (step instanceof OwnershipStatement owner) {
            unsure(owner.item());
        }
    }

    private void unsure(ItemReference item) {
        states.change(
                List.of(new BatchItems(item.batch(), IndexRanges.of(item.index(), item.index()))),
                state -> state.withStatus(UNSURE));
    }

    private void move(PartyId author, MovementStatement movement) {
        if (movement.goods() instanceof EventGoods.Loose loose) {
            states.change(loose.items(), state -> after(author, movement, state));
            return;
        }
        String id = ((EventGoods.OfUnit) movement.goods()).unit();
        unit(id).ifPresent(unit -> units.put(id, Optional.of(after(author, movement, unit))));
    }

    private static UnitState after(PartyId author, MovementStatement movement, UnitState unit) {
        if (movement instanceof ShipStatement ship) {
            return new UnitState(held(unit.custody().custodian(), new PartyId(ship.to())), unit.inside(), unit.sure());
        } else if (movement instanceof ReceiveStatement) {
            return new UnitState(held(author, PartyId.NONE), unit.inside(), unit.sure());
        }
        return new UnitState(unit.custody(), unit.inside(), unit.sure() && movement instanceof ObserveStatement);
    }

    private static ItemState after(PartyId author, MovementStatement movement, ItemState state) {
        if (movement instanceof ObserveStatement || movement instanceof AssignLotStatement) {
            return state;
        } else if (movement instanceof CorrectStatement) {
            return state.withStatus(UNSURE);
        } else if (movement instanceof ShipStatement ship) {
            return state.withStatus(ItemState.RELEASED)
                    .withCustody(held(ship.from().map(PartyId::new).orElse(author), new PartyId(ship.to())))
                    .withUnit("");
        } else if (movement instanceof SellStatement) {
            return state.withStatus(ItemState.SOLD)
                    .withCustody(held(author, PartyId.NONE))
                    .withUnit("");
        } else if (movement instanceof CancelStatement) {
            return state.withStatus(ItemState.CANCELLED).withUnit("");
        } else if (movement instanceof DestroyStatement) {
            return state.withStatus(ItemState.DESTROYED).withUnit("");
        }
        return state.withStatus(ItemState.RELEASED).withCustody(held(author, PartyId.NONE));
    }

    private void pack(PartyId author, PackingStatement packing) {
        if (packing instanceof PackGoodsStatement && unit(packing.unit()).isEmpty()) {
            units.put(packing.unit(), Optional.of(new UnitState(held(author, PartyId.NONE), "", true)));
        }
        boolean in = packing instanceof PackGoodsStatement;
        ItemState.Custody around =
                topmost(packing.unit()).map(UnitState::custody).orElse(held(author, PartyId.NONE));
        states.change(
                packing.contents().items(),
                state ->
                        state.withStatus(ItemState.RELEASED).withCustody(around).withUnit(in ? packing.unit() : ""));
        itemsOnceIn(packing.unit()).addAll(packing.contents().items());
        for (String inner : packing.contents().units()) {
            // the validators refuse a circle
            if (!outwards(packing.unit()).contains(inner)) {
                units.put(inner, Optional.of(new UnitState(around, in ? packing.unit() : "", true)));
                knowInside(packing.unit(), inner);
            }
        }
    }

    private static ItemState.Custody held(PartyId custodian, PartyId addressee) {
        return new ItemState.Custody(custodian, addressee, "");
    }
}
