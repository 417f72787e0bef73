package com.jitrace.app.web.rest.part;

import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record PartRecordRequest(
        @Schema(description = "Of the piece, or of the first piece of a lot")
        String code,

        @Schema(description = "For a lot: how many pieces, in the order of the list of codes; 1 if left out")
        Optional<Integer> pieces,

        @Schema(description = "The maker's number of the piece")
        Optional<String> serial,

        @Schema(description = "The maker's number of the lot")
        Optional<String> lot,

        @Schema(description = "The heat that the lot was made from; without a lot it counts as the lot")
        Optional<String> heat,

        @Schema(description = "The day on which the lot was made, like 2027-01-05")
        Optional<String> made,

        @Schema(description = "The last day on which the lot's parts may be used")
        Optional<String> expires,

        @Schema(description = "The lot's best-before day") Optional<String> bestBefore,
        Optional<List<MeasurementRequest>> values,

        @Schema(description = "The SHA-256 of the certificate of conformity, from /partfiles")
        Optional<String> certificate,

        @Schema(description = "Also record values that deviate from the specification")
        Optional<Boolean> withDeviations,

        Optional<String> region,
        Optional<String> city)
        implements PlaceFields, RequestWithAlternatives {

    @Override
    public Set<String> unused(Set<String> sent) {
        return sent.contains("region") ? Set.of() : Set.of("city");
    }

    PartRegistrationService.Made registration() {
        Map<String, String> days = Map.of(
                LotForm.MADE,
                made.orElse(""),
                LotForm.EXPIRES,
                expires.orElse(""),
                LotForm.BEST_BEFORE,
                bestBefore.orElse(""));
        return new PartRegistrationService.Made(
                code,
                pieces.orElse(1),
                serial.orElse(""),
                lot.orElse(""),
                heat.orElse(""),
                days,
                certificate.orElse(""),
                measured());
    }

    private MeasuredValues measured() {
        Map<String, MeasuredValues.Value> byName = new LinkedHashMap<>();
        try {
            for (MeasurementRequest one : values.orElse(List.of())) {
                if (byName.put(one.name(), one.measured()) != null) {
                    throw RequestValidation.refuse("VALUES", "A value is given twice: " + one.name());
                }
            }
            return new MeasuredValues(byName);
        } catch (IllegalArgumentException misformed) {
            throw RequestValidation.refuse("VALUES", String.valueOf(misformed.getMessage()));
        }
    }
}
