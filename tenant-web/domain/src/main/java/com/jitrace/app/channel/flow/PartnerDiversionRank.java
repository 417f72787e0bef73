package com.jitrace.app.channel.flow;

import java.util.List;

/**
 * What left the channel of a partner.
 *
 * @param outside at most one item for each source
 * @param trips the same with at most one item for each case; the ranking goes by them
 * @param placedItems its unsold items that were checked with a place, anywhere
 * @param topPlaces the ISO 3166-2 regions outside its territory with the most items, the first with most
 * @param topAreas the same with cities, where they are known
 */
public record PartnerDiversionRank(
        String party,
        String name,
        OutOfTerritoryItems outside,
        long trips,
        long placedItems,
        List<String> topPlaces,
        List<String> topAreas,
        long openAlerts) {
    /** The share of the items outside among those with a place, rounded. */
    public long percent() {
        return Math.round(100.0 * outside.items() / Math.max(1, placedItems));
    }
}
