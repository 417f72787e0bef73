package com.jitrace.app.web.rest.part;

import com.jitrace.app.measurement.UnitSpellings;
import com.jitrace.app.supply.specification.MeasuredValues;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A measured value")
public record MeasurementRequest(
        @Schema(description = "The characteristic") String name,

        @Schema(
                description =
                        "Words, or a decimal as text, so that it stays exact. It may be a bound like <0.05, or ND, and may have its unit")
        String value,

        @Schema(
                description =
                        "UCUM or a usual spelling; the value is converted into the unit of the specification, which it has if this is left out")
        Optional<String> unit) {
    /** @throws IllegalArgumentException if value or unit has the wrong form */
    public MeasuredValues.Value measured() {
        return new MeasuredValues.Value(value, UnitSpellings.stored(unit.orElse("")));
    }
}
