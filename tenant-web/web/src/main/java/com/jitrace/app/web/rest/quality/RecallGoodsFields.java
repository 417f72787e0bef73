package com.jitrace.app.web.rest.quality;

import com.jitrace.app.web.rest.RequestWithAlternatives;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names the goods of a recall. The first that is sent counts: lot, unit, batch, product. */
public interface RecallGoodsFields extends RequestWithAlternatives {
    @Schema(description = "The goods as a lot, by its label")
    Optional<String> lot();

    @Schema(description = "The goods as a case or pallet, by its SSCC or id; used without lot")
    Optional<String> unit();

    @Schema(description = "The goods as a batch, or with first and last a range of it; used without lot and unit")
    Optional<String> batch();

    @Schema(description = "The first item of the range, counted from 0")
    Optional<Integer> first();

    @Schema(description = "The last item of the range")
    Optional<Integer> last();

    @Schema(description = "All items of this product, or with lot only its lot; used without unit and batch")
    Optional<String> product();

    @Override
    default Set<String> unused(Set<String> sent) {
        if (sent.contains("lot")) {
            return Set.of("unit", "batch", "first", "last");
        }
        if (sent.contains("unit")) {
            return Set.of("batch", "first", "last", "product");
        }
        if (!sent.contains("batch")) {
            return Set.of("first", "last");
        }
        return sent.contains("first") ? Set.of("product") : Set.of("product", "last");
    }
}
