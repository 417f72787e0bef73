package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.supply.assembly.Bill;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.web.rest.Requests;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record BillRequest(@Schema(description = "Up to 500") Optional<List<@Valid BillLineRequest>> lines) {
    public record BillLineRequest(
            @Schema(description = "The part number's id") String part,

            @Max(value = Bill.QUANTITY_MAX, message = "at most {value}")
            long quantity,

            @Schema(
                    enumeration = {"PIECE", "LOT", "NONE"},
                    description = "Each piece is scanned, counted out of a lot, or not recorded")
            String tracing,

            @Schema(description = "Whether the product's page shows these parts; false if left out")
            Optional<Boolean> shown) {
        private Bill.Line line() {
            Optional<Tracing> named = Tracing.named(tracing);
            if (quantity == 0 || named.isEmpty()) {
                throw Requests.refuse("LINE", "A line has a quantity from 1 and the tracing PIECE, LOT or NONE.");
            }
            return new Bill.Line(part, quantity, named.get(), shown.orElse(false));
        }
    }

    List<Bill.Line> billLines() {
        return lines.orElse(List.of()).stream().map(BillLineRequest::line).toList();
    }
}
