package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.specification.MeasuredValues;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A measured value")
public record MeasurementRequest(
        @Schema(description = "The characteristic") String name,

        @Schema(description = "Words, or a decimal as text, so that it stays exact")
        String value,

        @Schema(description = "UCUM, as in the specification")
        Optional<String> unit) {
    /** @throws IllegalArgumentException if value or unit has the wrong form */
    public MeasuredValues.Value measured() {
        return new MeasuredValues.Value(value, unit.orElse(""));
    }
}
