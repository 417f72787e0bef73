package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "AdviceFields",
        description = "What the papers say; shipments to one partner under one number are one despatch")
public record DespatchAdviceFields(
        @Schema(description = "The number of the order") Optional<String> order,

        @Schema(description = "The number of the despatch advice or delivery note")
        Optional<String> despatch,

        @Schema(description = "Of the whole despatch; they replace earlier ones")
        Optional<List<AdvisedLine>> lines) {
    public record AdvisedLine(
            String gtin,

            @Schema(description = "Any lot if it is left out")
            Optional<String> lot,

            @Schema(description = "Items") int quantity) {}

    DespatchAdvice read() {
        return new DespatchAdvice(
                order.orElse(""),
                despatch.orElse(""),
                lines.orElse(List.of()).stream()
                        .map(line -> new DespatchAdvice.AdviceLine(
                                line.gtin(), line.lot().orElse(""), line.quantity()))
                        .toList());
    }
}
