package com.jitrace.app.goods.movement.step;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.ChainLimits;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * One thing that happened to some goods.
 *
 * @param row by which the door knows it, such as a row of a file or an event of a document; several steps may have the same
 * @param at milliseconds since 1970, UTC; empty for now
 * @param values of packs' fields as they were typed, by {@code pack.attribute}
 */
public record MovementStep(
        int row,
        MovementAction action,
        GoodsSelection goods,
        Optional<PlaceInput> where,
        Optional<Long> at,
        Map<String, String> values) {

    public MovementStep {
        if (action instanceof MovementAction.Sell && where.isEmpty()) {
            throw new IllegalArgumentException("the sale in row " + row + " has no place");
        }
        values = Map.copyOf(values);
    }

    /** It happens now, and has no values. */
    public MovementStep(int row, MovementAction action, GoodsSelection goods, Optional<PlaceInput> where) {
        this(row, action, goods, where, Optional.empty(), Map.of());
    }

    public AuthorisableAct act() {
        return action.act();
    }

    /** Whether it is a sale that a partner has reported, which may have been long ago. */
    public boolean isReportedSale() {
        return action instanceof MovementAction.Sell(boolean forPartner) && forPartner;
    }

    /** Whether it is one of a brand's own steps, such as a test. */
    public boolean isOwnStep() {
        return action instanceof MovementAction.PackStep step && step.name().startsWith(BrandOwnRulePack.PACK + ".");
    }

    /** Sorts packings that came in any order so that each unit is filled before it is packed. Other steps keep their order. */
    public static List<MovementStep> innermostFirst(List<MovementStep> steps) {
        Map<String, Integer> depths = new HashMap<>();
        ToIntFunction<MovementStep> depth = step -> step.goods.units().stream()
                .mapToInt(unit -> depths.getOrDefault(unit, 0))
                .max()
                .orElse(0);
        for (int level = 0; level < ChainLimits.UNIT_DEPTH_MAX; level++) {
            for (MovementStep step : steps) {
                if (step.action instanceof MovementAction.Pack pack) {
                    depths.merge(pack.unit(), depth.applyAsInt(step) + 1, Math::max);
                }
            }
        }
        return depths.isEmpty()
                ? steps
                : steps.stream().sorted(Comparator.comparingInt(depth)).toList();
    }
}
