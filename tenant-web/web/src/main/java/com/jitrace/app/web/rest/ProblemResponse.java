package com.jitrace.app.web.rest;

import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "Problem", description = "An error in the form of RFC 9457")
public record ProblemResponse(
        String type,
        String title,
        int status,

        @Schema(description = "A sentence that says what to do; its words may change")
        String detail,

        @Schema(description = "Stable, for programs") String code,

        @Schema(description = "With 422: the faults, up to 10,000")
        Optional<List<RestResponses.Fault>> errors) {}
