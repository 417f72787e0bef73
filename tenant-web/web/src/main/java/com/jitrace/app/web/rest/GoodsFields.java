package com.jitrace.app.web.rest;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names goods: "codes", or "unit", or "batch" with "first" and "last". */
public interface GoodsFields {
    @Schema(description = "The goods by their codes, links or SSCCs")
    Optional<List<String>> codes();

    @Schema(description = "The goods as one case or pallet, by its id or SSCC; used without codes")
    Optional<String> unit();

    @Schema(description = "The goods as a range of this batch; used without codes and unit")
    Optional<String> batch();

    @Schema(description = "The first item of the range, counted from 0")
    Optional<Integer> first();

    @Schema(description = "The last item of the range")
    Optional<Integer> last();

    default GoodsSelection selection() {
        if (codes().isPresent()) {
            return new GoodsSelection.Codes(codes().get());
        }
        if (unit().isPresent()) {
            return new GoodsSelection.OfUnit(unit().get());
        }
        BatchRef batch = new BatchRef(batch().orElseThrow(() -> RequestValidation.refuse(
                "FIELD_MISSING",
                "Name the goods: \"codes\" (codes and SSCCs), \"unit\", or \"batch\" with \"first\" and \"last\".")));
        return new GoodsSelection.Range(
                batch, RequestValidation.whole(first(), "first"), RequestValidation.whole(last(), "last"));
    }
}
