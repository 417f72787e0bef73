package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.CorrectiveMeasures;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "What was found and done, each in up to 2,000 characters")
public record CorrectiveMeasureFields(
        @Schema(description = "D3: what protects the customer until the cause is removed")
        Optional<String> containment,

        @Schema(description = "D4: why the fault arose, and why it was not noticed")
        Optional<String> rootCause,

        @Schema(description = "D5: what removes the cause") Optional<String> correctiveAction,

        @Schema(description = "D6: how the action was put in place and shown to work")
        Optional<String> verification,

        @Schema(description = "D7: what keeps the fault from coming back")
        Optional<String> prevention) {

    static CorrectiveMeasureFields of(CorrectiveMeasures all) {
        return new CorrectiveMeasureFields(
                Optional.of(all.containment()),
                Optional.of(all.rootCause()),
                Optional.of(all.correctiveAction()),
                Optional.of(all.verification()),
                Optional.of(all.prevention()));
    }

    /** A field that is left out stays as it is. */
    CorrectiveMeasures over(CorrectiveMeasures stored) {
        return new CorrectiveMeasures(
                containment.orElse(stored.containment()),
                rootCause.orElse(stored.rootCause()),
                correctiveAction.orElse(stored.correctiveAction()),
                verification.orElse(stored.verification()),
                prevention.orElse(stored.prevention()));
    }
}
