package com.jitrace.app.consumer.scananalysis;

import java.util.Set;

/**
 * Where the record has one item, and where it may be offered.
 *
 * @param holder the party that has the item or, during a shipment, is to receive it; or ""
 * @param withPartner whether that is another party than the brand
 * @param lastRegion ISO 3166-2 region of the last entry that names one, or ""
 * @param territory ISO 3166 regions and countries, or "*" for everywhere; empty when the record names none
 * @param missing whether a receiver has reported the item missing
 * @param partnerEnded whether the holder is a partner without any authorisation in force
 */
public record ItemWay(
        String holder,
        boolean withPartner,
        String lastRegion,
        Set<String> territory,
        boolean missing,
        boolean partnerEnded) {
    /** The way of an item about which the record says nothing. */
    public static final ItemWay UNKNOWN = new ItemWay("", false, "", Set.of(), false, false);

    public ItemWay {
        territory = Set.copyOf(territory);
    }

    /** Whether an ISO 3166-2 region is in the territory. */
    public boolean covers(String region) {
        return covers(territory, region);
    }

    /** The same for any regions and countries, or "*". */
    public static boolean covers(Set<String> places, String region) {
        return places.contains("*") || places.contains(region) || places.contains(region.substring(0, 2));
    }

    /** Whether an ISO 3166-2 region is in the country of the last entry, or of a part of the territory. */
    public boolean isInCountryOf(String region) {
        String country = region.substring(0, 2);
        return lastRegion.startsWith(country) || territory.stream().anyMatch(place -> place.startsWith(country));
    }

    /** Whether the item has left its partner's channel if it is offered in this ISO 3166-2 region. */
    public boolean isOutside(String region) {
        return withPartner && !territory.isEmpty() && !region.equals(lastRegion) && !covers(region);
    }
}
