package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.assembly.AssemblyFields.CountedPieces;
import com.jitrace.chain.entry.CountedPartsStatement;
import jakarta.validation.Valid;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The bodies of what is recorded at an assembly bench. Each can name its place. */
public sealed interface AssemblyBenchRequest extends PlaceFields, RequestWithAlternatives {
    record AssemblyRequest(
            String item,
            Optional<List<String>> parts,
            Optional<List<@Valid CountedPieces>> counted,

            @Schema(description = "False if more parts follow; otherwise missing parts are a fault")
            Optional<Boolean> whole,

            Optional<String> region,
            Optional<String> city)
            implements AssemblyBenchRequest, AssemblyFields {}

    record PartRemovalRequest(
            String item,
            Optional<List<String>> parts,
            Optional<List<@Valid CountedPieces>> counted,
            Optional<String> region,
            Optional<String> city)
            implements AssemblyBenchRequest, AssemblyFields {}

    record ScrapRequest(List<String> codes, Optional<String> reason, Optional<String> region, Optional<String> city)
            implements AssemblyBenchRequest {}

    @Schema(description = "Names the lot by product and label, or by brand and lot")
    record PieceCountRequest(
            @Schema(
                    enumeration = {"IN", "OUT", "OVER"},
                    description = "The pieces come in, go out, or are handed over")
            String flow,

            Optional<Long> quantity,

            @Schema(description = "In place of quantity, like 35.5 or 0.25 kg")
            Optional<String> amount,

            @Schema(description = "With label: the last day on which the lot may be built in")
            Optional<String> expires,

            @Schema(description = "With OVER: the party that gets them")
            Optional<String> to,

            Optional<String> product,

            @Schema(description = "The label of an own lot of the product")
            Optional<String> label,

            @Schema(description = "The organisation that the lot belongs to")
            Optional<String> brand,

            @Schema(description = "The lot's id on the chain")
            Optional<String> lot,

            Optional<String> region,
            Optional<String> city)
            implements AssemblyBenchRequest {
        @Override
        public Set<String> unused(Set<String> sent) {
            Set<String> unused = new HashSet<>(AssemblyBenchRequest.super.unused(sent));
            unused.addAll(sent.contains("lot") ? List.of("product", "label", "expires") : List.of("brand"));
            return unused;
        }

        AssemblyRecorder.Flow pieces() {
            for (CountedPartsStatement.Flow way : CountedPartsStatement.Flow.values()) {
                if (way.name().equals(flow.toUpperCase(Locale.ROOT))) {
                    return new AssemblyRecorder.Flow(
                            way,
                            amount.isPresent() ? 0 : RequestValidation.whole(quantity, "quantity"),
                            to.map(PartyId::new),
                            amount.orElse(""),
                            expires.orElse(""));
                }
            }
            throw RequestValidation.refuse("FLOW", "The flow must be IN, OUT or OVER.");
        }
    }

    @Override
    default Set<String> unused(Set<String> sent) {
        return sent.contains("region") ? Set.of() : Set.of("city");
    }
}
