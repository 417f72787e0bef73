package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "BillRequest")
@AcceptsFieldsOf(AssembliesResource.BillAnswer.class)
public record BillOfMaterialRequest(
        @Schema(description = "Up to 500") Optional<List<@Valid BillLineRequest>> lines) {
    public record BillLineRequest(
            @Schema(description = "The part number's id") String part,

            Optional<@Max(value = BillOfMaterialView.QUANTITY_MAX, message = "at most {value}") Long> quantity,

            @Schema(description = "In place of quantity, like 35.5 or 0.25 kg")
            Optional<String> amount,

            @Schema(description = "How much more or less an item may have, like 2 g or 5 %")
            Optional<String> tolerance,

            @Schema(
                    enumeration = {"PIECE", "LOT", "NONE"},
                    description = "Each piece is scanned, counted out of a lot, or not recorded")
            String tracing,

            @Schema(description = "Whether the product's page shows these parts; false if left out")
            Optional<Boolean> shown) {
        private BillOfMaterialView.Line line(MaterialMeasureUnit unit) {
            String typed = amount.orElseGet(
                    () -> RequestValidation.whole(quantity, "quantity").toString());
            Optional<TracingMode> named = TracingMode.named(tracing);
            if (typed.equals("0") || named.isEmpty()) {
                throw RequestValidation.refuse(
                        "LINE", "A line has a quantity from 1 and the tracing PIECE, LOT or NONE.");
            }
            return BillOfMaterialView.Line.read(part, unit, typed, tolerance.orElse(""), named.get())
                    .orElseThrow(() -> RequestValidation.refuse(
                            "LINE", Texts.in(Language.ENGLISH).say("material.amount-form")))
                    .shown(shown.orElse(false));
        }
    }

    List<BillOfMaterialView.Line> billLines(Function<String, MaterialMeasureUnit> units) {
        return lines.orElse(List.of()).stream()
                .limit(BillOfMaterialView.LINES_MAX + 1L)
                .map(one -> one.line(units.apply(one.part())))
                .toList();
    }
}
