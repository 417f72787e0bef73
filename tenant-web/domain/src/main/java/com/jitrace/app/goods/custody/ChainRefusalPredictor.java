package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.expected.PendingGoodsState.UnitState;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Predicts by the validators' rules (docs/spec/entries.md) why they would refuse a step, as far as that is certain. An organisation sees every entry
 * about goods that it holds or expects, and a brand every entry about items that it issued; for other goods no obstacle is reported.
 */
public final class ChainRefusalPredictor {
    /** @param other the party or the unit for the message, or "" */
    private record Found(MovementRefusalReason why, String other) {
        static Optional<Found> of(MovementRefusalReason why) {
            return Optional.of(new Found(why, ""));
        }

        static Optional<Found> of(MovementRefusalReason why, String other) {
            return Optional.of(new Found(why, other));
        }
    }

    private static final Optional<Found> NOTHING = Optional.empty();

    private final PendingGoodsState goods;
    private final PartyId author;
    private final boolean own;

    /**
     * @param author the party that signs
     * @param own whether it is the brand of the goods
     */
    public ChainRefusalPredictor(PendingGoodsState goods, PartyId author, boolean own) {
        this.goods = goods;
        this.author = author;
        this.own = own;
    }

    /** The obstacles for an act with these items; equal ones of neighbouring items are joined. */
    public List<MovementObstacle> items(AuthorisableAct act, List<BatchItems> items, String unit) {
        return items(items, state -> found(act, state, unit));
    }

    /**
     * The same for a step that the brand records for the partner that has or expects them.
     *
     * @param silent whether a partner records nothing
     * @param addressee to whom they are handed on, or ""
     */
    public List<MovementObstacle> itemsOfPartner(List<BatchItems> items, Predicate<PartyId> silent, PartyId addressee) {
        return items(items, state -> switch (state.status()) {
            case "" -> Found.of(MovementRefusalReason.NOT_WITH_PARTNER);
            case ItemState.RELEASED, PendingGoodsState.UNSURE ->
                withPartner(goods.bestKnownCustody(state), silent, addressee);
            default -> over(state);
        });
    }

    /** The same for a whole unit. */
    public Optional<MovementObstacle> unitOfPartner(String id, Predicate<PartyId> silent, PartyId addressee) {
        return goods.topmost(id)
                .flatMap(unit -> withPartner(unit.custody(), silent, addressee))
                .map(found -> MovementObstacle.of(found.why(), ItemRangeOrUnit.unit(id), found.other()));
    }

    private Optional<Found> withPartner(ItemState.Custody custody, Predicate<PartyId> silent, PartyId addressee) {
        PartyId partner = custody.holder();
        if (partner.equals(author) || partner.isEmpty()) {
            return Found.of(MovementRefusalReason.NOT_WITH_PARTNER);
        } else if (!silent.test(partner)) {
            return Found.of(MovementRefusalReason.PARTNER_RECORDS, partner.value());
        }
        return partner.equals(addressee) ? Found.of(MovementRefusalReason.WITH_ADDRESSEE, partner.value()) : NOTHING;
    }

    private List<MovementObstacle> items(List<BatchItems> items, Function<ItemState, Optional<Found>> obstacle) {
        List<MovementObstacle> all = new ArrayList<>();
        for (ItemValueMap.Part<ItemState> part : goods.states(items)) {
            obstacle.apply(part.value())
                    .map(found -> MovementObstacle.of(
                            found.why(), ItemRangeOrUnit.items(part.ref(), part.first(), part.last()), found.other()))
                    .ifPresent(blocked -> add(all, blocked));
        }
        return all;
    }

    private static void add(List<MovementObstacle> all, MovementObstacle next) {
        int end = all.size() - 1;
        if (end >= 0 && all.get(end).goesOnWith(next)) {
            all.set(end, all.get(end).and(next));
        } else {
            all.add(next);
        }
    }

    /**
     * The obstacle for an act with a whole unit.
     *
     * @param mayUnpack whether the author may take a case off its pallet
     */
    public Optional<MovementObstacle> unit(AuthorisableAct act, String id, String from, BooleanSupplier mayUnpack) {
        return goods.unit(id)
                .filter(UnitState::sure)
                .flatMap(unit -> switch (act) {
                    case RECEIVE ->
                        unit.isTopmost()
                                ? awaited(unit.custody())
                                : Found.of(MovementRefusalReason.PACKED, unit.inside());
                    case UNPACK ->
                        unit.inside().equals(from) ? NOTHING : Found.of(MovementRefusalReason.NOT_INSIDE, from);
                    // recording the shipment first takes the case off its pallet
                    case SHIP ->
                        unit.isTopmost() || mayUnpack.getAsBoolean()
                                ? around(id)
                                : Found.of(MovementRefusalReason.PACKED, unit.inside());
                    default ->
                        unit.isTopmost()
                                ? inHand(unit.custody())
                                : Found.of(MovementRefusalReason.PACKED, unit.inside());
                })
                .map(found -> MovementObstacle.of(found.why(), ItemRangeOrUnit.unit(id), found.other()));
    }

    private Optional<Found> around(String id) {
        return goods.topmost(id).filter(UnitState::sure).flatMap(unit -> inHand(unit.custody()));
    }

    /** The obstacle for packing into a unit or taking goods out of it; a new unit has none. */
    public Optional<MovementObstacle> around(AuthorisableAct act, String id) {
        Optional<UnitState> holder = act == AuthorisableAct.UNPACK ? goods.topmost(id) : goods.unit(id);
        return holder.filter(UnitState::sure)
                .flatMap(unit -> unit.isTopmost()
                        ? inHand(unit.custody())
                        : Found.of(MovementRefusalReason.PACKED, unit.inside()))
                .map(found -> MovementObstacle.of(found.why(), ItemRangeOrUnit.unit(id), found.other()));
    }

    private Optional<Found> found(AuthorisableAct act, ItemState state, String unit) {
        if (state.status().equals(PendingGoodsState.UNSURE)) {
            return NOTHING;
        }
        return switch (act) {
            case RELEASE -> released(state);
            case RECEIVE -> received(state);
            case RETURN -> returned(state);
            case PACK -> held(state).or(() -> loose(state));
            case UNPACK -> state.unit().equals(unit) ? NOTHING : Found.of(MovementRefusalReason.NOT_INSIDE, unit);
            default -> held(state);
        };
    }

    /** Whether the known state is current: goods held by others may have changed without a visible entry. */
    private boolean isTold(ItemState state) {
        return own && !state.status().isEmpty()
                || state.custodian().equals(author)
                || state.addressee().equals(author);
    }

    private Optional<Found> released(ItemState state) {
        if (!isTold(state) || state.status().equals(ItemState.ISSUED)) {
            return NOTHING;
        }
        return state.status().equals(ItemState.RELEASED) ? Found.of(MovementRefusalReason.RELEASED) : over(state);
    }

    private Optional<Found> returned(ItemState state) {
        if (!isTold(state) || state.status().equals(ItemState.SOLD)) {
            return NOTHING;
        }
        return state.status().equals(ItemState.RELEASED) || state.status().equals(ItemState.ISSUED)
                ? Found.of(MovementRefusalReason.NOT_SOLD)
                : over(state);
    }

    private Optional<Found> received(ItemState state) {
        if (own && state.status().isEmpty()) {
            return NOTHING;
        } else if (state.status().isEmpty()) {
            return Found.of(MovementRefusalReason.NOT_SENT);
        } else if (!state.status().equals(ItemState.RELEASED)) {
            return over(state);
        }
        Optional<ItemState.Custody> custody = goods.custody(state);
        if (custody.isPresent()
                && custody.get().addressee().equals(author)
                && !state.unit().isEmpty()) {
            return Found.of(MovementRefusalReason.COMES_PACKED, goods.outermost(state.unit()));
        }
        return custody.flatMap(this::awaited);
    }

    private Optional<Found> awaited(ItemState.Custody custody) {
        if (custody.addressee().equals(author)) {
            return NOTHING;
        }
        return Found.of(
                custody.custodian().equals(author) && custody.addressee().isEmpty()
                        ? MovementRefusalReason.HELD
                        : MovementRefusalReason.NOT_SENT);
    }

    /**
     * Checks that an item is released, held by the author and not under way. A brand may not yet have the entry that released its own item, so an
     * unknown state is no obstacle for it.
     */
    private Optional<Found> held(ItemState state) {
        if (state.status().isEmpty()) {
            return own ? NOTHING : Found.of(MovementRefusalReason.NOT_HELD);
        }
        return state.status().equals(ItemState.RELEASED) ? goods.custody(state).flatMap(this::inHand) : over(state);
    }

    private Optional<Found> inHand(ItemState.Custody custody) {
        if (custody.addressee().equals(author)) {
            return Found.of(MovementRefusalReason.TO_RECEIVE);
        } else if (!custody.custodian().equals(author)) {
            return Found.of(MovementRefusalReason.NOT_HELD);
        }
        return custody.addressee().isEmpty()
                ? NOTHING
                : Found.of(MovementRefusalReason.UNDER_WAY, custody.addressee().value());
    }

    private static Optional<Found> loose(ItemState state) {
        return state.unit().isEmpty() ? NOTHING : Found.of(MovementRefusalReason.PACKED, state.unit());
    }

    private static Optional<Found> over(ItemState state) {
        return switch (state.status()) {
            case ItemState.ISSUED -> Found.of(MovementRefusalReason.NOT_RELEASED);
            case ItemState.SOLD -> Found.of(MovementRefusalReason.SOLD);
            case ItemState.CANCELLED -> Found.of(MovementRefusalReason.CANCELLED);
            case ItemState.DESTROYED -> Found.of(MovementRefusalReason.DESTROYED);
            case ItemState.CONSUMED -> Found.of(MovementRefusalReason.BUILT_IN);
            default -> NOTHING;
        };
    }
}
