package com.jitrace.app.web.console.flow;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.MapOutline;
import com.jitrace.app.geo.MapOutlines;
import com.jitrace.app.goods.transport.Waypoint;
import com.jitrace.app.text.Language;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The way of a transport on the outlines of its regions. No map server is asked, which would learn the positions.
 *
 * @param viewBox of the outlines; all else is in the pixels of a {@link MapViewport}
 * @param line the path of the way, without its jumps
 */
public record TransportRouteMap(
        String viewBox,
        List<String> land,
        List<String> regions,
        String line,
        String jumps,
        Pixel start,
        Pixel last,
        List<ChannelMap.Label> labels) {
    private static final int NAMED_POINTS_MAX = 6;
    private static final int LABEL_WIDTH_PIXELS = 120;
    private static final int LABEL_HEIGHT_PIXELS = 20;
    private static final int REGIONS_UP_TO_UNITS = 6_000;
    private static final double MARGIN = 0.12;

    public record Pixel(int x, int y) {
        @Override
        public String toString() {
            return x + " " + y;
        }
    }

    /** @param way the oldest first; not empty */
    public static TransportRouteMap of(List<Waypoint> way, Language language) {
        List<Cities.Point> points = way.stream().map(one -> one.fix().point()).toList();
        MapViewport view = new MapViewport(frame(points), List.of());
        List<Pixel> pixels = points.stream()
                .map(point -> new Pixel(
                        (int) Math.round((MapOutline.xOf(point) - view.box().left()) * view.pixelsPerUnit()),
                        (int) Math.round((MapOutline.yOf(point) - view.box().top()) * view.pixelsPerUnit())))
                .toList();
        StringBuilder line = new StringBuilder("M" + pixels.getFirst());
        StringBuilder jumps = new StringBuilder();
        for (int at = 1; at < way.size(); at++) {
            boolean crossesDateLine =
                    Math.abs(points.get(at).longitude() - points.get(at - 1).longitude()) > 180;
            boolean jump = isJump(way.get(at - 1), way.get(at));
            line.append(jump || crossesDateLine ? 'M' : 'L').append(pixels.get(at));
            if (jump) {
                jumps.append('M').append(pixels.get(at - 1)).append('L').append(pixels.get(at));
            }
        }
        List<MapOutline> land = MapOutlines.world().stream().filter(view::shows).toList();
        return new TransportRouteMap(
                MapViewport.viewBox(view.box()),
                land.stream().map(MapOutline::path).toList(),
                regions(view, land),
                line.toString(),
                jumps.toString(),
                pixels.getFirst(),
                pixels.getLast(),
                labels(points, pixels, language));
    }

    /** A jump is noted at the end that arrived later, which can be the older one. */
    private static boolean isJump(Waypoint from, Waypoint to) {
        return to.jumpKm() > 0 || (from.jumpKm() > 0 && from.number() > to.number());
    }

    private static MapOutline.Box frame(List<Cities.Point> points) {
        DoubleSummaryStatistics x = points.stream().mapToDouble(MapOutline::xOf).summaryStatistics();
        DoubleSummaryStatistics y = points.stream().mapToDouble(MapOutline::yOf).summaryStatistics();
        double margin = MARGIN * Math.max(x.getMax() - x.getMin(), y.getMax() - y.getMin());
        return MapViewport.framed(new MapOutline.Box(
                (int) (x.getMin() - margin), (int) (y.getMin() - margin), (int) (x.getMax() + margin), (int)
                        (y.getMax() + margin)));
    }

    private static List<String> regions(MapViewport view, List<MapOutline> countries) {
        return view.box().width() > REGIONS_UP_TO_UNITS
                ? List.of()
                : countries.stream()
                        .flatMap(country -> MapOutlines.of(country.code()).stream())
                        .filter(part -> part.kind() == MapOutline.Kind.REGION && view.shows(part))
                        .map(MapOutline::path)
                        .toList();
    }

    /** Names the cities at the end, at the start and along the way, as far as the names do not cover each other. */
    private static List<ChannelMap.Label> labels(List<Cities.Point> points, List<Pixel> pixels, Language language) {
        List<ChannelMap.Label> labels = new ArrayList<>();
        for (int step = -1; step < NAMED_POINTS_MAX - 1; step++) {
            int at = step < 0 ? points.size() - 1 : step * points.size() / (NAMED_POINTS_MAX - 1);
            int x = pixels.get(at).x();
            int y = pixels.get(at).y() + LABEL_HEIGHT_PIXELS;
            if (labels.stream()
                    .noneMatch(other -> Math.abs(other.x() - x) < LABEL_WIDTH_PIXELS
                            && Math.abs(other.y() - y) < LABEL_HEIGHT_PIXELS)) {
                Cities.nearest(points.get(at).latitude(), points.get(at).longitude())
                        .ifPresent(city -> labels.add(new ChannelMap.Label(x, y, city.name(language))));
            }
        }
        return labels;
    }
}
