package com.jitrace.app.web.rest.purchasing;

import com.jitrace.app.supply.purchasing.PartOrder;
import java.time.LocalDate;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "PartOrderAnswer")
public record PartOrderResponse(
        @Schema(description = "The same for both sides") String id,
        @Schema(description = "The supplier's party") String party,
        @Schema(description = "The name of the other side") String partner,
        @Schema(description = "The part number's id") String product,
        @Schema(description = "The part number's name") String part,

        @Schema(description = "The manufacturer's own number of the order")
        String number,

        int pieces,

        @Schema(format = "date", description = "The due day, UTC")
        String due,

        @Schema(format = "date", description = "The day that the supplier named")
        Optional<String> promised,

        @Schema(description = "The order is open, and the promised day is after the due day")
        boolean promisedLate,

        @Schema(description = "Pieces that a gate accepted and that are not put aside")
        int delivered,

        @Schema(description = "Of those: accepted by the end of the due day")
        int inTime,

        PartOrder.State state) {

    static PartOrderResponse of(PartOrder order) {
        PartOrder.Key key = order.key();
        return new PartOrderResponse(
                PartOrderId.of(key),
                key.party().value(),
                order.partner(),
                key.product().value(),
                order.part(),
                key.number(),
                order.pieces(),
                order.due().toString(),
                order.promised().map(LocalDate::toString),
                order.isPromisedLate(),
                order.delivered(),
                order.inTime(),
                order.state());
    }
}
