package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.ReportedPosition;
import com.jitrace.app.web.rest.Requests;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A position in degrees of WGS 84; convert GCJ-02 first")
public record PositionRequest(
        double latitude,
        double longitude,
        @Schema(description = "In metres") Optional<Double> accuracy,

        @Schema(
                oneOf = {Long.class, String.class},
                implementation = Object.class,
                description =
                        "When it was taken: milliseconds since 1970, or a time like 2026-12-18T14:00:00+01:00; now if it is left out")
        Optional<JsonValue> at) {
    private static final int POINTS_MAX = 1_000;

    static List<ReportedPosition> read(List<PositionRequest> points, long now) {
        if (points.size() > POINTS_MAX) {
            throw Requests.wrongForm("points", "a list of up to " + POINTS_MAX + " positions");
        }
        return points.stream()
                .map(one -> new ReportedPosition(
                        one.latitude,
                        one.longitude,
                        one.accuracy.orElse(0.0),
                        one.at.map(time -> Requests.time(time, "at", now)).orElse(now)))
                .toList();
    }
}
