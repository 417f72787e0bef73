package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.PartyId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Where the record has one item, and where it may be offered.
 *
 * @param holder the party that has the item or, during a shipment, is to receive it; or ""
 * @param withPartner whether that is another party than the brand
 * @param missing whether a receiver has reported the item missing
 * @param partnerEnded whether the holder is a partner without any authorisation in force
 */
public record ItemExpectedLocation(
        PartyId holder,
        boolean withPartner,
        LastRecord lastRecord,
        Destination destination,
        Shipping shipping,
        boolean missing,
        boolean partnerEnded,
        GoodsMarkKind mark) {

    /** So far from its site, a brand's own people and local buyers carry goods. */
    private static final int NEAR_SITE_KILOMETRES = 100;

    /** The way of an item about which the record says nothing. */
    public static final ItemExpectedLocation UNKNOWN =
            new ItemExpectedLocation(PartyId.NONE, false, "", Set.of(), false, false, GoodsMarkKind.NONE);

    /**
     * The last entry that names a place.
     *
     * @param region ISO 3166-2, or ""
     * @param place its division if the city is known, else the region
     * @param fits whether the item may be offered in that city; not at the sender's after delivery
     */
    public record LastRecord(String region, String place, boolean fits) {}

    /** Its components are described at {@link #territory}, {@link #origin} and {@link #territoryHidden}. */
    public record Destination(Set<String> areas, String origin, boolean hidden) {
        public Destination {
            areas = Set.copyOf(areas);
        }
    }

    /**
     * How the item leaves the brand.
     *
     * @param caseId the unit that held it when it was shipped to its holder, or that holds it at the brand; or ""
     * @param awaited whether it has never left the stock of a brand that records its shipments
     */
    public record Shipping(String caseId, boolean awaited) {}

    /** The way of an item that is still where it was last recorded. */
    public ItemExpectedLocation(
            PartyId holder,
            boolean withPartner,
            String lastPlace,
            Set<String> territory,
            boolean missing,
            boolean partnerEnded,
            GoodsMarkKind mark) {
        this(
                holder,
                withPartner,
                new LastRecord(AreaHierarchy.region(lastPlace), lastPlace, true),
                new Destination(territory, AdministrativeDivisions.city(AreaHierarchy.fromChain(lastPlace)), false),
                new Shipping("", false),
                missing,
                partnerEnded,
                mark);
    }

    /** ISO 3166-2 region of the last entry that names one, or "". */
    public String lastRegion() {
        return lastRecord.region();
    }

    /** The finest area of that entry, or "". */
    public String lastPlace() {
        return lastRecord.place();
    }

    /** Countries, regions and divisions, or "*" for everywhere; empty when the record names none. */
    public Set<String> territory() {
        return destination.areas();
    }

    /** Where the item's holder is: its own last recorded city, else the first city or area of its territory; "" if neither is known. */
    public String origin() {
        return destination.origin();
    }

    /** Whether the brand hides the names of the territory from consumers. */
    public boolean territoryHidden() {
        return destination.hidden();
    }

    /** Whether an area has a part in the territory. */
    public boolean covers(String region) {
        // Hong Kong and Macao are named and guessed as such, so China alone means the mainland
        return territory().stream()
                .filter(area ->
                        !region.equals("CN") || !Set.of("CN-HK", "CN-MO").contains(area))
                .anyMatch(area -> AreaHierarchy.overlap(area, region));
    }

    /** Whether an ISO 3166-2 region is in the country of the last entry, or of a part of the territory. */
    public boolean isInCountryOf(String region) {
        String country = region.substring(0, 2);
        return lastRegion().startsWith(country) || territory().stream().anyMatch(place -> place.startsWith(country));
    }

    /** Whether the item has left its partner's channel if it is offered in this area. */
    public boolean isOutside(String region) {
        return withPartner && !territory().isEmpty() && !isAtLastRecord(region) && !covers(region);
    }

    /** How the place of a check fits the way. */
    public enum Fit {
        /** Also when the record or the consumer names no place. */
        INSIDE,
        /** A position in a city next to the territory, which may be an error of the nearest town. */
        NEIGHBOUR,
        OUTSIDE
    }

    public Fit fit(CheckLocation location) {
        if (location.isEmpty() || !location.areas().allMatch(this::isOutside)) {
            return Fit.INSIDE;
        }
        return location.located()
                        && territory().stream()
                                .anyMatch(area -> AdministrativeDivisions.isNextTo(area, location.area()))
                ? Fit.NEIGHBOUR
                : Fit.OUTSIDE;
    }

    /** Whether the place is a region or country of which the partner has only some cities. */
    public boolean needsCity(CheckLocation location) {
        return !AdministrativeDivisions.isCity(AdministrativeDivisions.city(location.area()))
                && touchesOnly(location, AdministrativeDivisions::known);
    }

    /** Whether the place is a city of which the partner has only some counties. A position tells no more than that. */
    public boolean needsCounty(CheckLocation location) {
        return AdministrativeDivisions.isCity(location.area())
                && touchesOnly(location, AdministrativeDivisions::isCounty)
                && location.areas()
                        .noneMatch(city -> isAtLastRecord(city)
                                || (covers(city) && territory().containsAll(AdministrativeDivisions.countiesIn(city))));
    }

    private boolean touchesOnly(CheckLocation location, Predicate<String> kind) {
        List<String> touched = territory().stream()
                .filter(area -> location.areas().anyMatch(one -> AreaHierarchy.overlap(area, one)))
                .toList();
        return withPartner && !touched.isEmpty() && touched.stream().allMatch(kind);
    }

    /** Whether the item could get there only by a shipment, and has none although its brand records them. */
    public boolean lacksShipmentTo(CheckLocation location) {
        return shipping.awaited() && !location.isEmpty() && location.areas().noneMatch(this::isNearLastPlace);
    }

    private boolean isNearLastPlace(String area) {
        String site = cityOf(lastPlace());
        String city = cityOf(area);
        return AreaHierarchy.overlap(site, city)
                || (AdministrativeDivisions.isCity(site)
                        && AdministrativeDivisions.isCity(city)
                        && AdministrativeDivisions.kilometres(site, city).stream()
                                .anyMatch(kilometres -> kilometres <= NEAR_SITE_KILOMETRES));
    }

    private static String cityOf(String place) {
        return AdministrativeDivisions.city(AreaHierarchy.fromChain(place));
    }

    /** Whether the place is in a country in which the partner has no territory. */
    boolean isAbroad(String place) {
        return withPartner
                && !place.isEmpty()
                && !territory().isEmpty()
                && !covers(place)
                && !covers(AreaHierarchy.country(place));
    }

    /** The last record counts by its city, if it has one. A country is too wide for that: goods that have left it for a partner may have come back. */
    public boolean isAtLastRecord(String place) {
        return lastRecord.fits()
                && Regions.known(AreaHierarchy.region(place))
                && Regions.known(lastRegion())
                && AreaHierarchy.overlap(AdministrativeDivisions.city(lastPlace()), place);
    }

    /** Whether a receiver or the brand has said that the item is gone. */
    public boolean isGone() {
        return missing || mark.stopsGoods();
    }
}
