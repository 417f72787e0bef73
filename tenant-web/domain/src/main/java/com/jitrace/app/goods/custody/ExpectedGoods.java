package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.AssignLot;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.Cancel;
import com.jitrace.chain.entry.Correct;
import com.jitrace.chain.entry.Destroy;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Lift;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Ownership;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Ship;
import com.jitrace.chain.entry.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The expected state of goods once the organisation's own uncertified steps are certified: the state that its next step will meet. */
public final class ExpectedGoods {
    /** The status of items that an uncertified step changes in a way that this class does not predict. */
    static final String UNSURE = "?";

    /**
     * The expected state of a unit.
     *
     * @param inside the unit that directly contains it, or ""
     * @param sure false when an uncertified step changes it in a way that this class does not predict
     */
    public record UnitState(ItemState.Custody custody, String inside, boolean sure) {
        boolean isTopmost() {
            return inside.isEmpty();
        }
    }

    private final Function<String, Optional<UnitState>> certified;
    private final Map<String, BatchRuns> batches = new HashMap<>();
    private final Map<String, Optional<UnitState>> units = new HashMap<>();
    private boolean lifting;

    /** @param certified looks up the certified state of a unit */
    ExpectedGoods(Function<String, Optional<UnitState>> certified) {
        this.certified = certified;
    }

    /** Adds the certified states of items; call it before {@link #expect}. */
    void know(String ref, List<Run> runs) {
        batches.computeIfAbsent(ref, r -> new BatchRuns()).know(runs);
    }

    /** The expected states of items first…last; unknown items are {@link ItemState#UNTOLD}. */
    public List<Run> items(String ref, int first, int last) {
        return batches.computeIfAbsent(ref, r -> new BatchRuns()).within(first, last);
    }

    public Optional<UnitState> unit(String id) {
        return units.computeIfAbsent(id, certified);
    }

    /** The outermost unit that contains it, or the unit itself. */
    Optional<UnitState> topmost(String id) {
        return unit(outermost(id));
    }

    /** The id of the outermost unit that contains it, or its own. */
    String outermost(String id) {
        String outermost = id;
        Optional<UnitState> unit = unit(id);
        while (unit.isPresent() && !unit.get().isTopmost()) {
            outermost = unit.get().inside();
            unit = unit(outermost);
        }
        return outermost;
    }

    /** The expected custody of an item; a packed item has the custody of its outermost unit. */
    Optional<ItemState.Custody> custody(ItemState state) {
        if (state.unit().isEmpty()) {
            return Optional.of(state.custody());
        }
        return topmost(state.unit()).filter(UnitState::sure).map(UnitState::custody);
    }

    /** Whether a recall is being lifted by an uncertified step. */
    boolean isLifting() {
        return lifting;
    }

    /** Applies one more uncertified step. */
    void expect(String author, Statement step) {
        if (step instanceof Movement movement) {
            move(author, movement);
        } else if (step instanceof Packing packing) {
            pack(author, packing);
        } else if (step instanceof Building building) {
            change(building.parts().items(), state -> state.withStatus(UNSURE));
            unsure(building.item());
        } else if (step instanceof Ownership owner) {
            unsure(owner.item());
        } else if (step instanceof Lift) {
            lifting = true;
        }
    }

    private void unsure(ItemName item) {
        change(
                List.of(new BatchItems(item.batch(), Ranges.of(item.index(), item.index()))),
                state -> state.withStatus(UNSURE));
    }

    private void move(String author, Movement movement) {
        if (movement.goods() instanceof Goods.Loose loose) {
            change(loose.items(), state -> after(author, movement, state));
            return;
        }
        String id = ((Goods.OfUnit) movement.goods()).unit();
        unit(id).ifPresent(unit -> units.put(id, Optional.of(after(author, movement, unit))));
    }

    private static UnitState after(String author, Movement movement, UnitState unit) {
        if (movement instanceof Ship ship) {
            return new UnitState(held(unit.custody().custodian(), ship.to()), unit.inside(), unit.sure());
        } else if (movement instanceof Receive) {
            return new UnitState(held(author, ""), unit.inside(), unit.sure());
        }
        return new UnitState(unit.custody(), unit.inside(), unit.sure() && movement instanceof Observe);
    }

    private static ItemState after(String author, Movement movement, ItemState state) {
        if (movement instanceof Observe || movement instanceof AssignLot) {
            return state;
        } else if (movement instanceof Correct) {
            return state.withStatus(UNSURE);
        } else if (movement instanceof Ship ship) {
            return state.withStatus(ItemState.RELEASED)
                    .withCustody(held(ship.from().orElse(author), ship.to()))
                    .withUnit("");
        } else if (movement instanceof Sell) {
            return state.withStatus(ItemState.SOLD)
                    .withCustody(held(author, ""))
                    .withUnit("");
        } else if (movement instanceof Cancel) {
            return state.withStatus(ItemState.CANCELLED).withUnit("");
        } else if (movement instanceof Destroy) {
            return state.withStatus(ItemState.DESTROYED).withUnit("");
        }
        return state.withStatus(ItemState.RELEASED).withCustody(held(author, ""));
    }

    private void pack(String author, Packing packing) {
        if (packing instanceof Pack && unit(packing.unit()).isEmpty()) {
            units.put(packing.unit(), Optional.of(new UnitState(held(author, ""), "", true)));
        }
        boolean in = packing instanceof Pack;
        ItemState.Custody around =
                topmost(packing.unit()).map(UnitState::custody).orElse(held(author, ""));
        change(
                packing.contents().items(),
                state ->
                        state.withStatus(ItemState.RELEASED).withCustody(around).withUnit(in ? packing.unit() : ""));
        for (String inner : packing.contents().units()) {
            units.put(inner, Optional.of(new UnitState(around, in ? packing.unit() : "", true)));
        }
    }

    private static ItemState.Custody held(String custodian, String addressee) {
        return new ItemState.Custody(custodian, addressee, "");
    }

    private void change(List<BatchItems> items, UnaryOperator<ItemState> change) {
        for (BatchItems some : items) {
            BatchRuns known = batches.get(some.batch());
            if (known != null) {
                some.ranges().ranges().forEach(range -> known.change(range.first(), range.last(), change));
            }
        }
    }
}
