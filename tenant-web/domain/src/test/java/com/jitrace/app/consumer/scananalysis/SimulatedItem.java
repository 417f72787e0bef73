package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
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

    private static final CheckedItem UNRELEASED = item(ItemState.ISSUED);
    private static final CheckedItem RELEASED = item(ItemState.RELEASED);

    record PageView(double day, long subnet, int browser, int region, Optional<CheckCountIncrement.HiddenCode> typed) {}

    /**
     * What the product made of the visits.
     *
     * @param viewsToAlert since the first copy was on sale; {@link Integer#MAX_VALUE} without an alert
     */
    record Outcome(SuspicionLevel highest, int viewsToAlert) {}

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
        RepeatedLoadFilter devices = new RepeatedLoadFilter(new SplittableRandom(0));
        CheckHistory history = CheckHistory.NONE;
        SuspicionLevel highest = SuspicionLevel.NONE;
        int ofCopies = 0;
        int toAlert = Integer.MAX_VALUE;
        for (PageView view :
                views.stream().sorted(Comparator.comparingDouble(PageView::day)).toList()) {
            long day = 20_000 + (long) Math.floor(view.day());
            CheckVisitorData visit = new CheckVisitorData(address(view), "browser " + view.browser(), true);
            for (CheckCountIncrement addition : additions(devices, day, view, visit)) {
                history = history.plus(
                        new CountedCheck(view.day() < 0 ? UNRELEASED : RELEASED, day, addition, "", visit.source()),
                        sourceHash(view),
                        AlertThresholds.DEFAULT);
            }
            SuspicionScore score = history.score();
            highest = score.level().compareTo(highest) > 0 ? score.level() : highest;
            ofCopies += view.day() >= firstCopy ? 1 : 0;
            toAlert = ofCopies > 0 && score.level() != SuspicionLevel.NONE ? Math.min(toAlert, ofCopies) : toAlert;
        }
        return new Outcome(highest, toAlert);
    }

    /** Each subnet is a /48. */
    private static String address(PageView view) {
        return HexFormat.of().toHexDigits(view.subnet(), 12).replaceAll("(....)", "$1:") + ":1";
    }

    /** As many different ones as the product has. */
    private static int sourceHash(PageView view) {
        return 1 + new SplittableRandom(view.subnet()).nextInt(65_535);
    }

    private static CheckedItem item(String stage) {
        return new CheckedItem(
                new OrganisationId("0".repeat(32)),
                new BatchRef("7F3KQ"),
                0,
                ProductId.NONE,
                "",
                stage,
                0,
                ItemExpectedLocation.UNKNOWN);
    }

    private static List<CheckCountIncrement> additions(
            RepeatedLoadFilter devices, long day, PageView view, CheckVisitorData visit) {
        List<CheckCountIncrement> all = new ArrayList<>();
        devices.visit(day, "item", visit, CheckLocation.NONE).ifPresent(all::add);
        if (view.region() != NO_REGION) {
            devices.visit(day, "item", visit, CheckLocation.named("R-" + view.region()))
                    .ifPresent(all::add);
        }
        view.typed()
                .filter(typed -> devices.visit(day, "item " + typed, visit, CheckLocation.NONE)
                        .isPresent())
                .ifPresent(all::add);
        return all;
    }
}
