package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An item and the parts for its assembly or disassembly, as this organisation knows them.
 *
 * @param item empty when this organisation does not know the code
 * @param inside pieces that are in the item already, by product
 * @param refusals codes that cannot be read or belong to a brand for which this organisation does not work
 */
public record AssemblyItemAndPartsState(
        Optional<Piece> item,
        List<Piece> parts,
        List<Counted> counted,
        Map<ProductId, Long> inside,
        List<MovementRefusal> refusals) {
    /**
     * One item.
     *
     * @param code as printed
     * @param held whether this organisation holds it, and it is not under way
     */
    public record Piece(
            String code,
            BatchRef ref,
            int index,
            ProductId productId,
            OrganisationId brand,
            ItemState state,
            boolean held) {
        /** {@code ref/index}. */
        public String name() {
            return ref + "/" + index;
        }
    }

    /**
     * A number of counted pieces of a lot.
     *
     * @param lot id on the chain, 32 hex digits
     * @param productId the lot's product, or "" when this organisation may not see it
     * @param there pieces that this organisation has
     */
    public record Counted(String lot, ProductId productId, long quantity, long there) {}

    public AssemblyItemAndPartsState {
        parts = List.copyOf(parts);
        counted = List.copyOf(counted);
        inside = Map.copyOf(inside);
        refusals = List.copyOf(refusals);
    }

    public AssemblyItemAndPartsState withInside(Map<ProductId, Long> pieces) {
        return new AssemblyItemAndPartsState(item, parts, counted, pieces, refusals);
    }
}
