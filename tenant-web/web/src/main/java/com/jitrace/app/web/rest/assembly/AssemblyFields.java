package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.validation.constraints.Max;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names an item and what goes into it or comes out of it. */
public interface AssemblyFields {
    @Schema(description = "The item's code")
    String item();

    @Schema(description = "The codes of its parts")
    Optional<List<String>> parts();

    @Schema(description = "Pieces without codes")
    Optional<List<CountedPieces>> counted();

    record CountedPieces(
            @Schema(description = "Its id, the label of an own lot, or the number of a supplier's lot or box")
            String lot,

            @Schema(
                    description =
                            "If it and amount are left out, a supplier's lot gives what the bill of material still needs")
            Optional<@Max(value = BillOfMaterialView.QUANTITY_MAX, message = "at most {value}") Long> quantity,

            @Schema(description = "In place of quantity, like 35.5 or 0.25 kg")
            Optional<String> amount) {
        private AssemblyRecorder.Amount read() {
            if ((amount.isEmpty() && quantity.filter(pieces -> pieces < 1).isPresent()) || lot.isBlank()) {
                throw RequestValidation.refuse("COUNTED", "Counted pieces have a lot and a quantity from 1.");
            }
            return amount.map(typed -> AssemblyRecorder.Amount.of(lot, typed))
                    .or(() -> quantity.map(pieces -> new AssemblyRecorder.Amount(lot, pieces)))
                    .orElseGet(() -> AssemblyRecorder.Amount.asNeeded(lot));
        }
    }

    default AssemblyService.Scanned scanned() {
        return new AssemblyService.Scanned(
                item(),
                parts().orElse(List.of()),
                counted().orElse(List.of()).stream().map(CountedPieces::read).toList());
    }
}
