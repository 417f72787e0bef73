package com.jitrace.app.web.template;

import com.jitrace.app.extension.PackPageSection;
import com.jitrace.spi.Section;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Places a pack's measured values in a picture of 320 by 130 units. Times are those of UTC, because the values come from many places. */
public final class CurveDrawing {
    private static final int LEFT = 44;
    private static final int WIDTH = 268;
    private static final int TOP = 10;
    private static final int HEIGHT = 110;
    /** Nearer labels would overlap. */
    private static final int LABEL_HEIGHT = 11;

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public record Dot(long x, long y, String time, String value) {}

    /** A horizontal line at a limit, or at the highest or lowest value. */
    public record Level(long y, String value, boolean limit) {}

    private final PackPageSection.Curve curve;
    private final BigDecimal low;
    private final BigDecimal high;

    public CurveDrawing(PackPageSection.Curve curve) {
        this.curve = curve;
        List<BigDecimal> values = Stream.concat(
                        curve.points().stream().map(Section.Point::value), curve.limits().stream())
                .sorted()
                .toList();
        this.low = values.getFirst();
        this.high = values.getLast();
    }

    public List<Dot> dots() {
        long first = curve.points().getFirst().at().toEpochMilli();
        long last = curve.points().getLast().at().toEpochMilli();
        return curve.points().stream()
                .map(point -> new Dot(
                        LEFT + share(WIDTH, (double) (point.at().toEpochMilli() - first), (double) (last - first)),
                        y(point.value()),
                        MINUTE.format(point.at()),
                        point.value().toPlainString() + "\u00a0" + curve.unit()))
                .toList();
    }

    public String line() {
        return dots().stream().map(dot -> dot.x() + "," + dot.y()).collect(Collectors.joining(" "));
    }

    public List<Level> levels() {
        List<Level> levels = new ArrayList<>();
        curve.limits().forEach(limit -> levels.add(new Level(y(limit), limit.toPlainString(), true)));
        for (BigDecimal end : List.of(low, high)) {
            if (levels.stream().allMatch(level -> Math.abs(level.y() - y(end)) >= LABEL_HEIGHT)) {
                levels.add(new Level(y(end), end.toPlainString(), false));
            }
        }
        return levels;
    }

    private long y(BigDecimal value) {
        return TOP
                + share(
                        HEIGHT,
                        high.subtract(value).doubleValue(),
                        high.subtract(low).doubleValue());
    }

    private static long share(int length, double part, double whole) {
        return whole == 0 ? length / 2 : Math.round(length * part / whole);
    }
}
