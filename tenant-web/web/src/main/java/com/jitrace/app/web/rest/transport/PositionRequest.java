package com.jitrace.app.web.rest.transport;

import com.jitrace.app.goods.transport.ReportedPosition;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.app.web.rest.OpenToUnknownFields;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.json.JsonNumber;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Its fields take any JSON value, because a point of the wrong form must not fail the others of its request. Trackers add their own. */
@Schema(description = "A position in degrees")
@OpenToUnknownFields
public record PositionRequest(
        @Schema(implementation = Double.class) Optional<JsonValue> latitude,
        @Schema(implementation = Double.class) Optional<JsonValue> longitude,

        @Schema(implementation = Double.class, description = "In metres")
        Optional<JsonValue> accuracy,

        @Schema(
                oneOf = {Long.class, String.class},
                implementation = Object.class,
                description =
                        "When it was taken: milliseconds since 1970, or a time like 2026-12-18T14:00:00+01:00. One point of a request may lack it, and counts as taken now.")
        Optional<JsonValue> at,

        @Schema(
                oneOf = {Long.class, String.class},
                implementation = Object.class,
                description = "Another name for at")
        Optional<JsonValue> timestamp,

        @Schema(implementation = String.class, description = "WGS84 or GCJ02; that of the request if it is left out")
        Optional<JsonValue> datum) {

    static final String DATUM_OF_REQUEST = "The coordinate system of the points: WGS84, which is the default, or GCJ02";

    private static final int POINTS_MAX = 1_000;
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,6}(\\.[0-9]{1,20})?");

    /** @param zone of times without an offset; those are refused without one */
    static List<ReportedPosition> read(
            List<PositionRequest> points, Optional<String> datum, Optional<ZoneId> zone, long now) {
        if (points.size() > POINTS_MAX) {
            throw RequestValidation.wrongForm("points", "a list of up to " + POINTS_MAX + " positions");
        }
        boolean severalUntimed =
                points.stream().filter(point -> point.time().isEmpty()).count() > 1;
        return points.stream()
                .map(point -> severalUntimed && point.time().isEmpty()
                        ? ReportedPosition.unreadable("waypoint.no-time")
                        : point.read(datum.orElse(""), zone, now))
                .toList();
    }

    private Optional<JsonValue> time() {
        return at.or(() -> timestamp);
    }

    private ReportedPosition read(String datumOfRequest, Optional<ZoneId> zone, long now) {
        Optional<Double> north = latitude.flatMap(PositionRequest::number);
        Optional<Double> east = longitude.flatMap(PositionRequest::number);
        Optional<DateTimeInput> written = time().flatMap(RequestValidation::writtenTime);
        Optional<Long> taken = time().isEmpty()
                ? Optional.of(now)
                : written.flatMap(text -> text.millis(() -> zone, now)).or(() -> millis(time().get()));
        if (north.isEmpty() || east.isEmpty()) {
            return ReportedPosition.unreadable("waypoint.no-position");
        } else if (taken.isEmpty()) {
            return ReportedPosition.unreadable(written.isPresent() ? "waypoint.no-offset" : "waypoint.time-form");
        }
        double metres = accuracy.map(value -> number(value).orElse(Double.NaN)).orElse(0.0);
        return new ReportedPosition(north.get(), east.get(), metres, taken.get())
                .inDatum(datum.map(value -> value instanceof JsonString text ? text.getString() : value.toString())
                        .orElse(datumOfRequest));
    }

    private static Optional<Long> millis(JsonValue value) {
        return value instanceof JsonNumber number && number.isIntegral()
                ? Optional.of((long) number.doubleValue())
                : Optional.empty();
    }

    /** Many trackers send their numbers as texts. */
    private static Optional<Double> number(JsonValue value) {
        return switch (value) {
            case JsonNumber number -> Optional.of(number.doubleValue());
            case JsonString text
            when DECIMAL.matcher(text.getString()).matches() -> Optional.of(Double.valueOf(text.getString()));
            default -> Optional.empty();
        };
    }
}
