package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.custody.GoodsInCustodyService;
import com.jitrace.app.identifier.PartyId;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "Neighbouring items of a batch that are in the same state")
public record ItemRange(
        String batch,
        int first,
        int last,
        int count,
        String status,

        @Schema(description = "The region where they were last recorded")
        String place,

        @Schema(description = "The case or pallet that they are in, or empty")
        String unit,

        String sscc,
        @Schema(description = "Under way: the addressee") Optional<String> to,

        @Schema(description = "Under way: when they left, in milliseconds since 1970")
        Optional<Long> since,

        @Schema(description = "Under way: whether they take longer than usual")
        Optional<Boolean> late) {
    static List<ItemRange> of(List<GoodsInCustodyService.Lot> lots) {
        return lots.stream().map(lot -> of(lot, Optional.empty())).toList();
    }

    static ItemRange underWay(GoodsInCustodyService.UnderWay sent) {
        return of(sent.lot(), Optional.of(sent));
    }

    private static ItemRange of(GoodsInCustodyService.Lot lot, Optional<GoodsInCustodyService.UnderWay> sent) {
        return new ItemRange(
                lot.ref().value(),
                lot.first(),
                lot.last(),
                lot.count(),
                lot.status(),
                lot.place(),
                lot.unit(),
                lot.sscc(),
                sent.map(GoodsInCustodyService.UnderWay::to).map(PartyId::value),
                sent.map(GoodsInCustodyService.UnderWay::since),
                sent.map(GoodsInCustodyService.UnderWay::late));
    }
}
