package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.AddedWaypoints;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AnswerLanguage;
import com.jitrace.app.web.rest.Answers;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record WaypointsAdded(
        String trackingNumber,
        int stored,

        @Schema(description = "Points of a minute that has one already")
        int skipped,

        List<Answers.Fault> refused,

        @Schema(description = "False once the transport has ended")
        boolean open) {
    /** 200, or 422 if every point is refused. */
    static Response of(AddedWaypoints added, AnswerLanguage language) {
        List<Answers.Fault> faults = added.refused().entrySet().stream()
                .map(one -> new Answers.Fault(
                        "points[" + one.getKey() + "]",
                        one.getValue().key(),
                        one.getValue().in(Texts.in(language.chosen()))))
                .toList();
        return added.stored() + added.skipped() == 0 && !faults.isEmpty()
                ? Answers.refused("NOT_STORED", "Nothing was stored", faults)
                : Response.ok(new WaypointsAdded(
                                added.trackingNumber(), added.stored(), added.skipped(), faults, added.open()))
                        .build();
    }
}
