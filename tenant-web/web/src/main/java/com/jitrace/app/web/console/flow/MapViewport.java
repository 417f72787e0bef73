package com.jitrace.app.web.console.flow;

import com.jitrace.app.channel.flow.OutOfTerritoryGoodsFlow;
import com.jitrace.app.channel.flow.PlaceCheckTotal;
import com.jitrace.app.geo.MapOutline;
import com.jitrace.app.geo.MapOutline.Box;
import com.jitrace.app.geo.MapOutlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of the world that the map shows.
 *
 * @param countries those that are drawn with their regions
 */
record MapViewport(Box box, List<String> countries) {
    /** The map is drawn for this size in pixels; the browser scales it. */
    static final int WIDTH = 720;

    static final int HEIGHT = 500;

    private static final double MARGIN = 1.07;
    private static final int WIDTH_UNITS_MIN = 120;
    private static final int COUNTRIES_MAX = 12;
    /** A few checks by travellers must not zoom the map out to the whole world. */
    private static final double SHOWN_SHARE_MIN = 0.9;

    /** Shows the countries with most of the checks and most of the flows; empty if none of them has an outline. */
    static Optional<MapViewport> of(List<PlaceCheckTotal> places, List<OutOfTerritoryGoodsFlow> flows) {
        List<PlaceCheckTotal> placed =
                places.stream().filter(sum -> !sum.place().isEmpty()).toList();
        List<OutOfTerritoryGoodsFlow> drawn =
                flows.stream().filter(flow -> !flow.from().isEmpty()).toList();
        List<String> main = Stream.of(
                        mostOf(
                                placed,
                                PlaceCheckTotal::place,
                                sum -> sum.checks().all()),
                        mostOf(
                                flows,
                                OutOfTerritoryGoodsFlow::to,
                                flow -> flow.outside().items()),
                        mostOf(
                                drawn,
                                OutOfTerritoryGoodsFlow::from,
                                flow -> flow.outside().items()))
                .flatMap(List::stream)
                .distinct()
                .toList();
        List<String> regions = placed.stream().map(PlaceCheckTotal::place).toList();
        return Stream.concat(main.stream(), regions.stream().filter(region -> main.contains(country(region))))
                .flatMap(code -> MapOutlines.find(code).stream())
                .map(MapOutline::box)
                .reduce(Box::with)
                .map(box -> new MapViewport(
                        framed(box),
                        Stream.concat(main.stream(), regions.stream().map(MapViewport::country))
                                .distinct()
                                .limit(COUNTRIES_MAX)
                                .toList()));
    }

    /** Shows one region with its cities. */
    static Optional<MapViewport> ofRegion(String region, List<PlaceCheckTotal> cities) {
        return Stream.concat(Stream.of(region), cities.stream().map(PlaceCheckTotal::place))
                .flatMap(code -> MapOutlines.find(code).stream())
                .map(MapOutline::box)
                .reduce(Box::with)
                .map(box -> new MapViewport(framed(box), List.of(country(region))));
    }

    private static <T> List<String> mostOf(List<T> all, Function<T, String> region, ToLongFunction<T> count) {
        Map<String, Long> byCountry = all.stream()
                .collect(Collectors.groupingBy(
                        region.andThen(MapViewport::country), TreeMap::new, Collectors.summingLong(count)));
        double missing = SHOWN_SHARE_MIN * all.stream().mapToLong(count).sum();
        List<String> most = new ArrayList<>();
        for (Map.Entry<String, Long> country : byCountry.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList()) {
            if (missing > 0) {
                most.add(country.getKey());
                missing -= country.getValue();
            }
        }
        return most;
    }

    static Box framed(Box content) {
        double fitting = Math.max(content.width(), (double) content.height() * WIDTH / HEIGHT);
        int width = (int) Math.max(WIDTH_UNITS_MIN, MARGIN * fitting);
        int height = width * HEIGHT / WIDTH;
        int left = content.left() - (width - content.width()) / 2;
        int top = content.top() - (height - content.height()) / 2;
        return new Box(left, top, left + width, top + height);
    }

    static String country(String region) {
        return region.substring(0, 2);
    }

    double pixelsPerUnit() {
        return (double) WIDTH / box.width();
    }

    int x(MapOutline outline) {
        return (int) Math.round((outline.x() - box.left()) * pixelsPerUnit());
    }

    int y(MapOutline outline) {
        return (int) Math.round((outline.y() - box.top()) * pixelsPerUnit());
    }

    boolean shows(MapOutline outline) {
        return box.overlaps(outline.box());
    }

    static String viewBox(Box box) {
        return box.left() + " " + box.top() + " " + box.width() + " " + box.height();
    }
}
