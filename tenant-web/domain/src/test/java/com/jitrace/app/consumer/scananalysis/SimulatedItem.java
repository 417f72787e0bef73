package com.jitrace.app.consumer.scananalysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** One code and all visits to its page. Days count from the release; regions are numbers, ten to a country. */
final class SimulatedItem {
    static final int REGIONS_OF_A_COUNTRY = 10;
    static final int NO_REGION = -1;

    record PageView(double day, long subnet, int browser, int region, Optional<Addition.HiddenCode> typed) {}

    /**
     * What the product made of the visits.
     *
     * @param viewsToAlert since the first copy was on sale; {@link Integer#MAX_VALUE} without an alert
     */
    record Outcome(Level highest, int viewsToAlert) {}

    final List<PageView> views = new ArrayList<>();

    /** The region of the shop that the brand meant it for. */
    int shop;

    double recordedSale = Double.POSITIVE_INFINITY;
    double claimed = Double.POSITIVE_INFINITY;
    double firstCopy = Double.POSITIVE_INFINITY;

    static int country(int region) {
        return region / REGIONS_OF_A_COUNTRY;
    }

    /** The visits with a place while the record had the item released and unsold. */
    Stream<PageView> placedBeforeSale() {
        return views.stream()
                .filter(view ->
                        view.region() != NO_REGION && view.day() >= 0 && view.day() < Math.min(recordedSale, claimed));
    }

    long viewsOfCopies() {
        return views.stream().filter(view -> view.day() >= firstCopy).count();
    }

    /** Gives the visits to the product's own devices and score, as its page does: first without a place, then with it. */
    Outcome judged() {
        Devices devices = new Devices(new SplittableRandom(0));
        Score score = Score.ZERO;
        Level highest = Level.NONE;
        int ofCopies = 0;
        int toAlert = Integer.MAX_VALUE;
        for (PageView view :
                views.stream().sorted(Comparator.comparingDouble(PageView::day)).toList()) {
            long day = 20_000 + (long) Math.floor(view.day());
            for (Addition addition : additions(devices, day, view)) {
                score = score.on(day).plus(addition, view.day() < 0, Thresholds.DEFAULT);
            }
            highest = score.level().compareTo(highest) > 0 ? score.level() : highest;
            ofCopies += view.day() >= firstCopy ? 1 : 0;
            toAlert = ofCopies > 0 && score.level() != Level.NONE ? Math.min(toAlert, ofCopies) : toAlert;
        }
        return new Outcome(highest, toAlert);
    }

    private static List<Addition> additions(Devices devices, long day, PageView view) {
        String address = HexFormat.of().toHexDigits(view.subnet()).replaceAll("(....)", "$1:") + ":1";
        Visit visit = new Visit(address, "browser " + view.browser(), true);
        List<Addition> all = new ArrayList<>();
        devices.visit(day, "item", visit, "").ifPresent(all::add);
        if (view.region() != NO_REGION) {
            devices.visit(day, "item", visit, "R-" + view.region()).ifPresent(all::add);
        }
        view.typed()
                .filter(typed -> devices.visit(day, "item " + typed, visit, "").isPresent())
                .ifPresent(all::add);
        return all;
    }
}
