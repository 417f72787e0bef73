package com.jitrace.app.web.rest.consumer;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "OwnerSequence", description = "An owner's act is on its way to the chain")
public record OwnerActAcceptedResponse(
        @Schema(description = "The act is final when the item's owner resource shows this number")
        long sequence) {}
