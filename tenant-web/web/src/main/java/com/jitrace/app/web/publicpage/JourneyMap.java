package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.DatedJourneyStep;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.Cities;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The journey on a map of the world: one point for each city or region, in the units of {@code /static/land.svg} (four per degree, plate carrée). The list
 * of the journey has the same content in words.
 */
public final class JourneyMap {
    private static final double UNITS_PER_DEGREE = 4;
    private static final double WORLD_WIDTH = 360 * UNITS_PER_DEGREE;
    private static final double WORLD_HEIGHT = 180 * UNITS_PER_DEGREE;
    private static final double MARGIN_MIN = 1.5 * UNITS_PER_DEGREE;
    private static final double MARGIN_SHARE = 0.2;
    private static final double WIDTH_MIN = 12 * UNITS_PER_DEGREE;

    private final List<Point> points;
    private final List<Marker> markers;
    private final DoubleSummaryStatistics across;
    private final DoubleSummaryStatistics down;

    private JourneyMap(List<Point> points, List<Marker> markers) {
        this.markers = List.copyOf(markers);
        this.points = List.copyOf(points);
        this.across = extent(Point::x, Marker::x);
        this.down = extent(Point::y, Marker::y);
    }

    /** A place of the journey. */
    public record Point(String x, String y) {}

    /** What the map shows beside the steps. The style sheet uses the names. */
    public enum Kind {
        /** An area for which the item was shipped. */
        TO,
        /** The last position of an ended transport. */
        GPS,
        YOU
    }

    record Place(Kind kind, String area, String name) {}

    public record Marker(Kind kind, String x, String y, String name) {}

    static JourneyMap of(List<DatedJourneyStep> journey, List<Place> further) {
        List<Point> points = journey.stream()
                .map(DatedJourneyStep::area)
                .filter(area -> !area.isEmpty())
                .map(AdministrativeDivisions::city)
                .distinct()
                .flatMap(area -> AdministrativeDivisions.centre(area).stream())
                .map(centre -> new Point(x(centre), y(centre)))
                .toList();
        return new JourneyMap(
                points,
                further.stream()
                        .flatMap(place -> AdministrativeDivisions.centre(place.area()).stream()
                                .map(centre -> new Marker(place.kind(), x(centre), y(centre), place.name())))
                        .toList());
    }

    private static String x(Cities.Point point) {
        return unit((point.longitude() + 180) * UNITS_PER_DEGREE);
    }

    private static String y(Cities.Point point) {
        return unit((90 - point.latitude()) * UNITS_PER_DEGREE);
    }

    public List<Point> points() {
        return points;
    }

    public List<Marker> markers() {
        return markers;
    }

    /** The part of the map with all points and markers, twice as wide as high. */
    public String viewBox() {
        double wide = wide();
        double high = wide / 2;
        double x = Math.clamp((across.getMin() + across.getMax() - wide) / 2, 0, WORLD_WIDTH - wide);
        double y = Math.clamp((down.getMin() + down.getMax() - high) / 2, 0, WORLD_HEIGHT - high);
        return String.join(" ", unit(x), unit(y), unit(wide), unit(high));
    }

    private DoubleSummaryStatistics extent(Function<Point, String> ofPoint, Function<Marker, String> ofMarker) {
        return Stream.concat(points.stream().map(ofPoint), markers.stream().map(ofMarker))
                .mapToDouble(Double::parseDouble)
                .summaryStatistics();
    }

    private static double withMargins(DoubleSummaryStatistics extent) {
        double length = extent.getMax() - extent.getMin();
        return length + 2 * Math.max(MARGIN_MIN, length * MARGIN_SHARE);
    }

    /** A marker's outline: a ring around the destination, a square for the position, a triangle for the consumer. */
    public String shape(Marker marker) {
        double size = wide() / 40;
        String outline = switch (marker.kind()) {
            case TO -> "m-%1$s 0a%1$s %1$s 0 1 0 %2$s 0a%1$s %1$s 0 1 0-%2$s 0".formatted(unit(size), unit(2 * size));
            case GPS -> "m-%1$s-%1$sh%2$sv%2$sh-%2$sz".formatted(unit(size / 2), unit(size));
            case YOU -> "m0-%1$sl%1$s %2$sh-%3$sz".formatted(unit(size), unit(1.7 * size), unit(2 * size));
        };
        return "M" + marker.x() + " " + marker.y() + outline;
    }

    /** The marker's name, or "" if the consumer's marker has the same. */
    public String label(Marker marker) {
        return marker.kind() != Kind.YOU
                        && consumer().anyMatch(you -> you.name().equals(marker.name()))
                ? ""
                : marker.name();
    }

    /** Markers are often close, so the name of the northern one is above it, and that of the southern one below. */
    public String labelOffset(Marker marker) {
        boolean consumerIsNorth = consumer()
                .anyMatch(you -> markers.stream()
                        .filter(other -> !label(other).isEmpty())
                        .anyMatch(other -> Double.parseDouble(other.y()) > Double.parseDouble(you.y())));
        return unit(wide() / 16 * ((marker.kind() == Kind.YOU) == consumerIsNorth ? -1 : 1));
    }

    private Stream<Marker> consumer() {
        return markers.stream().filter(marker -> marker.kind() == Kind.YOU);
    }

    /** The line between the points, in the order of the journey. */
    public String way() {
        return points.stream().map(point -> point.x() + " " + point.y()).collect(Collectors.joining("L", "M", ""));
    }

    public String radius() {
        return unit(wide() / 60);
    }

    public String stroke() {
        return unit(wide() / 240);
    }

    public String letters() {
        return unit(wide() / 20);
    }

    private double wide() {
        return Math.clamp(Math.max(withMargins(across), 2 * withMargins(down)), WIDTH_MIN, WORLD_WIDTH);
    }

    private static String unit(double value) {
        return Double.toString(Math.round(value * 100) / 100.0);
    }
}
