package com.jitrace.app.geo;

/**
 * Converts positions of GCJ-02, in which China's maps and most of its trackers count, to WGS 84. The official algorithm is not published; this is
 * the approximation that is in common use, as described at https://en.wikipedia.org/wiki/Restrictions_on_geographic_data_in_China.
 */
public final class Gcj02Conversion {

    /** Of the Krasovsky ellipsoid of 1940. */
    private static final double EQUATOR_RADIUS_METRES = 6_378_245;

    private static final double ECCENTRICITY_SQUARED = 0.006693421622965943;
    /** The shift has no inverse in closed form; each round makes the error a hundred times smaller. */
    private static final int ROUNDS = 3;

    private Gcj02Conversion() {}

    /** Far from China both systems are the same. */
    public static Cities.Point toWgs84(Cities.Point shifted) {
        boolean inChina = shifted.longitude() >= 72.004
                && shifted.longitude() <= 137.8347
                && shifted.latitude() >= 0.8293
                && shifted.latitude() <= 55.8271;
        Cities.Point guess = shifted;
        for (int round = 0; inChina && round < ROUNDS; round++) {
            Cities.Point shift = shiftAt(guess);
            guess = new Cities.Point(shifted.latitude() - shift.latitude(), shifted.longitude() - shift.longitude());
        }
        return guess;
    }

    /** In degrees. */
    private static Cities.Point shiftAt(Cities.Point point) {
        double x = point.longitude() - 105;
        double y = point.latitude() - 35;
        double ripple = wave(20, 6 * x) + wave(20, 2 * x);
        double northMetres = -100
                + 2 * x
                + 3 * y
                + 0.2 * y * y
                + 0.1 * x * y
                + 0.2 * Math.sqrt(Math.abs(x))
                + (ripple + wave(20, y) + wave(40, y / 3) + wave(160, y / 12) + wave(320, y / 30));
        double eastMetres = 300
                + x
                + 2 * y
                + 0.1 * x * x
                + 0.1 * x * y
                + 0.1 * Math.sqrt(Math.abs(x))
                + (ripple + wave(20, x) + wave(40, x / 3) + wave(150, x / 12) + wave(300, x / 30));
        double latitude = Math.toRadians(point.latitude());
        double flattening = Math.sqrt(1 - ECCENTRICITY_SQUARED * Math.pow(Math.sin(latitude), 2));
        double meridianRadius = EQUATOR_RADIUS_METRES * (1 - ECCENTRICITY_SQUARED) / Math.pow(flattening, 3);
        double parallelRadius = EQUATOR_RADIUS_METRES / flattening * Math.cos(latitude);
        return new Cities.Point(
                Math.toDegrees(northMetres / meridianRadius), Math.toDegrees(eastMetres / parallelRadius));
    }

    private static double wave(double amplitude, double halfTurns) {
        return amplitude * 2 / 3 * Math.sin(halfTurns * Math.PI);
    }
}
