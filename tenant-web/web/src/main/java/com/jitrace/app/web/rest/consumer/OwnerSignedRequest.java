package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import jakarta.json.bind.annotation.JsonbProperty;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "SignedRequest", description = "A request that the owner's key has signed (docs/spec/owners.md)")
public record OwnerSignedRequest(
        @JsonbProperty("for") @Schema(description = "What it is about; the operation tells")
        String subject,

        @Schema(description = "Its end, in milliseconds since 1970")
        long notAfter,

        @Schema(description = "The owner's signature, in base64")
        String sig) {

    SignedOwnerRequest signed() {
        return new SignedOwnerRequest(subject, notAfter, sig);
    }
}
