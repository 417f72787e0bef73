package com.jitrace.app.web.console.insight;

import com.jitrace.app.geo.Cities;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/**
 * Goods and checks as circles on {@code /static/land.svg} (four units a degree, plate carrée). The table below the map has the same numbers.
 *
 * @param viewBox the part of the world with all circles
 */
public record PlaceMap(String viewBox, List<Spot> spots) {
    private static final int UNITS_PER_DEGREE = 4;
    private static final int SPOTS_MAX = 100;
    private static final double WIDTH_MIN = 240;
    private static final double WIDTH_PER_HEIGHT = 2.6;
    private static final double WITH_MARGIN = 1.3;
    private static final double RADIUS_MAX_PER_WIDTH = 0.02;
    private static final double RADIUS_MIN_PER_MAX = 0.25;

    /** A region with the radii of its two circles; 0 draws none. */
    public record Spot(String name, double x, double y, double goods, double checks) {}

    static PlaceMap of(List<StatisticsPage.FigureLine> regions) {
        List<Spot> counts = regions.stream()
                .limit(SPOTS_MAX)
                .filter(line -> !line.key().isEmpty())
                .flatMap(line -> Cities.centre(line.key())
                        .map(at -> new Spot(
                                line.name(),
                                (at.longitude() + 180) * UNITS_PER_DEGREE,
                                (90 - at.latitude()) * UNITS_PER_DEGREE,
                                (double) line.figures().items(),
                                (double) line.figures().checks()))
                        .stream())
                .toList();
        if (counts.isEmpty()) {
            return new PlaceMap("", List.of());
        }
        DoubleSummaryStatistics x = counts.stream().mapToDouble(Spot::x).summaryStatistics();
        DoubleSummaryStatistics y = counts.stream().mapToDouble(Spot::y).summaryStatistics();
        double width = Math.max(
                WIDTH_MIN,
                WITH_MARGIN * Math.max(x.getMax() - x.getMin(), WIDTH_PER_HEIGHT * (y.getMax() - y.getMin())));
        double height = width / WIDTH_PER_HEIGHT;
        double most = counts.stream()
                .mapToDouble(spot -> Math.max(spot.goods(), spot.checks()))
                .max()
                .orElse(1);
        return new PlaceMap(
                String.format(
                        Locale.ROOT,
                        "%.1f %.1f %.1f %.1f",
                        (x.getMin() + x.getMax() - width) / 2,
                        (y.getMin() + y.getMax() - height) / 2,
                        width,
                        height),
                counts.stream()
                        .map(spot -> new Spot(
                                spot.name(),
                                spot.x(),
                                spot.y(),
                                radius(spot.goods() / most, width),
                                radius(spot.checks() / most, width)))
                        .toList());
    }

    /** The area grows with the share. */
    private static double radius(double share, double width) {
        return share > 0 ? width * RADIUS_MAX_PER_WIDTH * Math.max(RADIUS_MIN_PER_MAX, Math.sqrt(share)) : 0;
    }
}
