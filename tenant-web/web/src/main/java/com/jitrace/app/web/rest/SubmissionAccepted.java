package com.jitrace.app.web.rest;

import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "Submitted", description = "Written down and on its way to the chain")
public record SubmissionAccepted(
        @Schema(description = "Ask for each at /submissions/{id}. Empty for the reported sale of recalled items alone")
        List<Long> submissions,

        @Schema(description = "How many items it concerns") Optional<Integer> items,
        Optional<List<IndustryPackFindingResponse>> findings) {}
