package com.jitrace.app.goods.recording;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The place of an event, as a user states it.
 *
 * @param region ISO 3166-2, like FR-ARA; a country becomes its code on the chain, like FR-ZZZ
 * @param city name of the city, up to 80 characters, or ""; only its commitment reaches the chain
 * @param byBrand for a site that only brands have listed: where each of them says that it is. It counts for no other goods.
 */
public record PlaceInput(String region, String city, Map<OrganisationId, PlaceInput> byBrand) {
    private static final Pattern REGION = Pattern.compile("[A-Z]{2}-[A-Z0-9]{1,3}");
    private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}+");
    private static final int CITY_CHARACTERS_MAX = 80;

    public PlaceInput {
        region = AreaHierarchy.onChain(region);
    }

    public PlaceInput(String region, String city) {
        this(region, city, Map.of());
    }

    public boolean countsForAnyBrand() {
        return byBrand.isEmpty();
    }

    /** Reads a place; empty when the region is not in the form of ISO 3166-2 or the city is too long. */
    public static Optional<PlaceInput> read(String region, String city) {
        String tidy = AreaHierarchy.onChain(region.trim().toUpperCase(java.util.Locale.ROOT));
        // a cell can have line breaks and tabs, and the city stands on the item's page for good
        String line = CONTROLS.matcher(city).replaceAll(" ").trim();
        return REGION.matcher(tidy).matches() && line.length() <= CITY_CHARACTERS_MAX
                ? Optional.of(new PlaceInput(tidy, line))
                : Optional.empty();
    }

    /** Empty when the texts name no place for certain, or the city is too long. */
    public static Optional<PlaceInput> read(UnresolvedPlaceInput typed) {
        return typed.certain().flatMap(region -> read(region, typed.recordedCity()));
    }

    public static PlaceInput of(Site site) {
        return new PlaceInput(site.region(), site.city());
    }

    /** The code for an entry. Validators compare codes as texts, so a place takes the level of ISO 3166-2 that its authorisation names. */
    public String codeUnder(CertifiedAuthorisation authorisation) {
        return AreaHierarchy.withParents(region).stream()
                .filter(authorisation::coversRegion)
                .findFirst()
                .or(() -> city.isEmpty()
                        ? Optional.empty()
                        : Cities.partOf(region, city).filter(authorisation::coversRegion))
                .orElse(region);
    }

    /** The value for the commitment: the city, and the day there. */
    CanonicalJson content(String day) {
        return CanonicalJson.EMPTY.with("city", city).with("day", day);
    }
}
