package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.AddedWaypoints;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "WaypointsAdded")
public record WaypointsAddedResponse(
        String trackingNumber,
        int stored,

        @Schema(description = "Points of a minute that has one already")
        int skipped,

        List<RestResponses.Fault> refused,

        @Schema(description = "False once the transport has ended")
        boolean open) {
    /** 200, or 422 if every point is refused. */
    static Response of(AddedWaypoints added, ResponseLanguage language) {
        List<RestResponses.Fault> faults = added.refused().entrySet().stream()
                .map(one -> new RestResponses.Fault(
                        "points[" + one.getKey() + "]",
                        one.getValue().key(),
                        one.getValue().in(Texts.in(language.chosen()))))
                .toList();
        return added.stored() + added.skipped() == 0 && !faults.isEmpty()
                ? RestResponses.refused("NOT_STORED", "Nothing was stored", faults)
                : Response.ok(new WaypointsAddedResponse(
                                added.trackingNumber(), added.stored(), added.skipped(), faults, added.open()))
                        .build();
    }
}
