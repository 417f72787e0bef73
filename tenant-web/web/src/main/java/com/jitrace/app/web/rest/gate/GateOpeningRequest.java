package com.jitrace.app.web.rest.gate;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@AcceptsFieldsOf(GatesResource.GateAnswer.class)
public record GateOpeningRequest(
        String name,

        @Schema(description = "An ISO 3166-2 code like DE-BY")
        String region,

        Optional<String> site,

        @Schema(description = "The ids of the part numbers that come in here")
        List<String> products,

        @Schema(
                enumeration = {"NONE", "EVERY", "FIRST"},
                description = "Measure every n-th part, or the first n of each lot; NONE if left out")
        Optional<String> sampling,

        @Schema(description = "Needed with EVERY and FIRST") Optional<Integer> n)
        implements RequestWithAlternatives {

    @Override
    public Set<String> unused(Set<String> sent) {
        return samples() ? Set.of() : Set.of("n");
    }

    GateSettingsInput gate() {
        return new GateSettingsInput(
                name,
                region,
                site.orElse(""),
                new HashSet<>(products.stream().map(ProductId::new).toList()),
                plan());
    }

    private boolean samples() {
        return !sampling.orElse("NONE").equals("NONE");
    }

    private SamplingPlan plan() {
        try {
            return samples()
                    ? new SamplingPlan(
                            SamplingPlan.Plan.valueOf(sampling.orElseThrow()), RequestValidation.whole(n, "n"))
                    : SamplingPlan.NOTHING;
        } catch (IllegalArgumentException e) {
            throw RequestValidation.refuse(
                    "SAMPLING",
                    "\"sampling\" is NONE, EVERY or FIRST, and \"n\" a whole number from 1 to " + SamplingPlan.N_MAX
                            + ".");
        }
    }
}
