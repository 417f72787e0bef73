package com.jitrace.app.geo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the city of a position by the nearest town, because no free source has the borders of China's prefectures. Near a border the nearest town
 * is often on the other side, so the cities that are almost as near count too.
 */
public final class NearestTownFinder {

    public static final int TOLERANCE_KILOMETRES = 20;
    public static final int REACH_KILOMETRES = 150;
    public static final int CITIES_MAX = 4;

    private static final double KILOMETRES_PER_DEGREE = 111.2;
    private static final int CELLS_PER_DEGREE = 2;

    /** @param city the code of the city to which the town belongs */
    public record Town(String city, double latitude, double longitude) {

        private double kilometresTo(double otherLatitude, double otherLongitude) {
            double apart = Math.abs(longitude - otherLongitude);
            double east = Math.min(apart, 360 - apart) * Math.cos(Math.toRadians(otherLatitude));
            double north = latitude - otherLatitude;
            return KILOMETRES_PER_DEGREE * Math.sqrt(north * north + east * east);
        }

        private Cell cell(int north, int east) {
            return new Cell(
                    (int) Math.floor(latitude * CELLS_PER_DEGREE) + north,
                    (int) Math.floor(longitude * CELLS_PER_DEGREE) + east);
        }
    }

    private record Cell(int row, int column) {}

    private record Distance(String city, double kilometres) {}

    private static final class Loaded {
        private static final List<Town> ALL = load();
    }

    private NearestTownFinder() {}

    /** The towns of a country (ISO 3166-1), and those just behind its borders, so that a phone in Hong Kong does not find Shenzhen. */
    public static List<Town> of(String country) {
        Set<Cell> cells = new HashSet<>();
        for (Town town : Loaded.ALL) {
            if (town.city().startsWith(country)) {
                for (int north = -1; north <= 1; north++) {
                    for (int east = -1; east <= 1; east++) {
                        cells.add(town.cell(north, east));
                    }
                }
            }
        }
        return Loaded.ALL.stream()
                .filter(town -> cells.contains(town.cell(0, 0)))
                .toList();
    }

    /** The nearest city, then up to three that are within the tolerance; none far from any town. */
    public static List<String> near(double latitude, double longitude) {
        double degrees = (REACH_KILOMETRES + TOLERANCE_KILOMETRES) / KILOMETRES_PER_DEGREE;
        List<Distance> near = Loaded.ALL.stream()
                .filter(town -> Math.abs(town.latitude() - latitude) <= degrees)
                .map(town -> new Distance(town.city(), town.kilometresTo(latitude, longitude)))
                .filter(town -> town.kilometres() <= REACH_KILOMETRES + TOLERANCE_KILOMETRES)
                .sorted(Comparator.comparingDouble(Distance::kilometres))
                .toList();
        if (near.isEmpty() || near.getFirst().kilometres() > REACH_KILOMETRES) {
            return List.of();
        }
        return near.stream()
                .takeWhile(town -> town.kilometres() <= near.getFirst().kilometres() + TOLERANCE_KILOMETRES)
                .map(Distance::city)
                .distinct()
                .limit(CITIES_MAX)
                .toList();
    }

    private static List<Town> load() {
        List<Town> all = new ArrayList<>();
        CompressedTableReader.read(
                "china-towns.csv.gz",
                fields -> all.add(
                        new Town(fields[0].intern(), Double.parseDouble(fields[1]), Double.parseDouble(fields[2]))));
        Cities.large()
                .flatMap(town -> cityOf(town.city())
                        .map(city -> new Town(
                                city, town.point().latitude(), town.point().longitude())))
                .forEach(all::add);
        return List.copyOf(all);
    }

    private static Stream<String> cityOf(Cities.City town) {
        String region = Countries.asRegion(town.country());
        return region.isEmpty() ? TownArea.codeOf(town).stream() : Stream.of(region);
    }
}
