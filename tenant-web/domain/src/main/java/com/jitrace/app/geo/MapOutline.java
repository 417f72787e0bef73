package com.jitrace.app.geo;

/**
 * A shape on a Mercator map of the world that is 36,000 units wide, with its origin in the north-west.
 *
 * @param code ISO 3166 country or region, or "" for land without one
 * @param x with {@code y}, the place for its label
 * @param box around its main land
 * @param path in the syntax of SVG
 */
public record MapOutline(String code, Kind kind, int x, int y, Box box, String path) {
    private static final int UNITS_PER_DEGREE = 100;
    private static final double LATITUDE_DEGREES_MAX = 85;
    private static final int POINT_UNITS = 10;

    public enum Kind {
        COUNTRY,
        /** The regions of a country cover it. */
        REGION,
        /** Lies within a region, like a French department. */
        DISTRICT,
        /** Islands too small to fill, and lines at sea. */
        AT_SEA
    }

    /** A rectangle on the map. */
    public record Box(int left, int top, int right, int bottom) {
        public int width() {
            return right - left;
        }

        public int height() {
            return bottom - top;
        }

        public Box with(Box other) {
            return new Box(
                    Math.min(left, other.left),
                    Math.min(top, other.top),
                    Math.max(right, other.right),
                    Math.max(bottom, other.bottom));
        }

        public boolean overlaps(Box other) {
            return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
        }
    }

    /** A region of which only a point is known. */
    static MapOutline at(String code, Cities.Point point) {
        int x = (int) Math.round(xOf(point));
        int y = (int) Math.round(yOf(point));
        return new MapOutline(code, Kind.DISTRICT, x, y, new Box(x, y, x + POINT_UNITS, y + POINT_UNITS), "");
    }

    public static double xOf(Cities.Point point) {
        return (point.longitude() + 180) * UNITS_PER_DEGREE;
    }

    /** The map ends before the poles. */
    public static double yOf(Cities.Point point) {
        double latitude = Math.clamp(point.latitude(), -LATITUDE_DEGREES_MAX, LATITUDE_DEGREES_MAX);
        return (180 - Math.toDegrees(Math.log(Math.tan(Math.PI / 4 + Math.toRadians(latitude) / 2))))
                * UNITS_PER_DEGREE;
    }
}
