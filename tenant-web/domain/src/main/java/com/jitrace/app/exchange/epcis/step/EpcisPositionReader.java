package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.transport.ReportedPosition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the positions of an event in the two forms of GS1's examples: a read point that is a geo URI (RFC 5870), and sensor reports with the
 * components latitude and longitude (EPCIS 2.0, clause 7.3.7).
 */
final class EpcisPositionReader {

    private static final String DECIMAL = "[0-9]+(?:\\.[0-9]+)?";
    private static final Pattern GEO =
            Pattern.compile("(?i)geo:(-?#),(-?#)(?:,-?#)?(?:;crs=(wgs84|gcj-?02))?(?:;u=(#))?(?!.*;crs=)(?:;.*)?"
                    .replace("#", DECIMAL));
    private static final Pattern DEGREES = Pattern.compile("-?#(?:[eE][-+]?[0-9]{1,2})?".replace("#", DECIMAL));
    /** China's own system CGCS2000 (4490) differs from WGS 84 by centimetres. */
    private static final Pattern WGS_84 = Pattern.compile("(?i)|.*[/:](CRS84h?|4326|4979|4490)");

    private static final Pattern GCJ_02 = Pattern.compile("(?i).*gcj-?02");

    private EpcisPositionReader() {}

    /** None if the event has no position. A sensor element gives one each, with its own time if it has one. */
    static List<ReportedPosition> of(EpcisEvent event) {
        List<ReportedPosition> sensed = event.objects("sensorElementList").stream()
                .flatMap(element -> ofSensor(new EpcisEvent(element), event.time()))
                .toList();
        String uri = String.join("", event.texts("readPoint/id"));
        return sensed.isEmpty() && uri.startsWith("geo:") ? List.of(ofUri(uri, event.time())) : sensed;
    }

    private static ReportedPosition ofUri(String uri, long at) {
        Matcher geo = GEO.matcher(uri);
        return geo.matches()
                ? new ReportedPosition(
                                Double.parseDouble(geo.group(1)),
                                Double.parseDouble(geo.group(2)),
                                Double.parseDouble(Objects.requireNonNullElse(geo.group(4), "0")),
                                at)
                        .inDatum(Objects.requireNonNullElse(geo.group(3), ""))
                : ReportedPosition.unreadable("waypoint.geo-form");
    }

    private static Stream<ReportedPosition> ofSensor(EpcisEvent element, long eventTime) {
        List<EpcisEvent> north = reports(element, "latitude");
        List<EpcisEvent> east = reports(element, "longitude");
        if (north.size() != east.size()) {
            return Stream.of(ReportedPosition.unreadable("waypoint.sensor-form"));
        }
        long elementTime = time(element.texts("sensorMetadata/time"), eventTime);
        return IntStream.range(0, north.size())
                .mapToObj(pair -> ofReports(north.get(pair), east.get(pair), elementTime));
    }

    private static ReportedPosition ofReports(EpcisEvent north, EpcisEvent east, long elementTime) {
        Optional<Double> latitude = degrees(north);
        Optional<Double> longitude = degrees(east);
        if (latitude.isEmpty() || longitude.isEmpty()) {
            return ReportedPosition.unreadable("waypoint.sensor-form");
        }
        String system = String.join("", north.texts("coordinateReferenceSystem"));
        String datum = GCJ_02.matcher(system).matches() ? "GCJ02" : system;
        return new ReportedPosition(latitude.get(), longitude.get(), 0, time(north.texts("time"), elementTime))
                .inDatum(WGS_84.matcher(system).matches() ? "" : datum);
    }

    private static List<EpcisEvent> reports(EpcisEvent element, String component) {
        return element.objects("sensorReport").stream()
                .map(EpcisEvent::new)
                .filter(report -> report.word("component").equals(component))
                .toList();
    }

    /** DD is the code of UN/ECE Recommendation 20 for a degree. */
    private static Optional<Double> degrees(EpcisEvent report) {
        return report.texts("value").stream()
                .filter(value -> DEGREES.matcher(value).matches()
                        && report.texts("uom").stream().allMatch("DD"::equals))
                .map(Double::valueOf)
                .findFirst();
    }

    private static long time(List<String> written, long otherwise) {
        return written.isEmpty() ? otherwise : EpcisEvent.millis(written.getFirst());
    }
}
