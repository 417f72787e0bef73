package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import jakarta.json.bind.annotation.JsonbProperty;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "OfferRequest",
        description = "An invitation that the owner's key has signed with the act offer (docs/spec/owners.md)")
public record OwnershipOfferRequest(
        @JsonbProperty("for") @Schema(description = "The invitation's public key, in base64")
        String subject,

        @Schema(description = "Its end, in milliseconds since 1970; within 91 days")
        long notAfter,

        @Schema(description = "The owner's signature of the request, in base64")
        String sig,

        @Schema(
                description =
                        "For a present: the owner's signature of the offer, so that the taker need not wait for the owner")
        Optional<String> offerSig) {

    SignedOwnerRequest signed() {
        return new SignedOwnerRequest(subject, notAfter, sig);
    }
}
