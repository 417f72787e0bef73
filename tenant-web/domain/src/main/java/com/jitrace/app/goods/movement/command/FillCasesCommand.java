package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;
import java.util.Optional;

/**
 * Packs neighbouring items into new cases, and these onto a new pallet, as one decision. A decision for each case would make every check read all
 * the uncertified ones before it.
 *
 * @param each items in a case, at least 1; the last case may have fewer
 * @param pallet whether the cases are put on a new pallet, which is then the unit of the result
 */
public record FillCasesCommand(
        GoodsSelection.Range items, int each, boolean pallet, Numbers numbers, Optional<PlaceInput> where)
        implements MovementCommand {
    /** Gives out the numbers for the labels. It is asked once, outside transactions, and only when the cases are recorded. */
    @FunctionalInterface
    public interface Numbers {
        /** Units for which there are too few numbers get no label. */
        List<Sscc> next(OrganisationId brand, int count);
    }

    public FillCasesCommand {
        if (each < 1) {
            throw new IllegalArgumentException("a case with " + each + " items");
        }
    }

    public int cases() {
        return (items.last() - items.first()) / each + 1;
    }
}
