package com.jitrace.app.web.rest.movement;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "CorrectionAnswer", description = "Written down and on its way to the chain")
public record CorrectionResponse(
        @Schema(description = "Ask for each at /submissions/{id}")
        List<Long> submissions,

        @Schema(description = "How many items are taken back")
        int items,

        @Schema(description = "Items that have had a further step and stay as they are, like 7F3KQ/4-9")
        List<String> leftOut) {}
