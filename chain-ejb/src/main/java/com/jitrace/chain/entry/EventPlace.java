package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * Where something happened. Only country and region are in clear text.
 *
 * @param country ISO 3166-1 alpha-2
 * @param region ISO 3166-2, within the country
 * @param open commitment to city, day and coordinates (64 hex digits)
 */
public record EventPlace(String country, String region, Optional<String> open) {
    public EventPlace {
        ValueFormatChecks.country(country);
        ValueFormatChecks.region(region);
        open.ifPresent(ValueFormatChecks::hash);
        if (!region.startsWith(country + "-")) {
            throw MalformedStatementException.form("region " + region + " is not in " + country);
        }
    }

    /** The country is the first two letters of the region. */
    public static EventPlace of(String region) {
        return new EventPlace(ValueFormatChecks.region(region).substring(0, 2), region, Optional.empty());
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("country", country)
                .with("region", region)
                .withText("open", open);
    }

    static EventPlace read(CanonicalJson object) {
        JsonFieldReader fields = new JsonFieldReader(object);
        EventPlace place = new EventPlace(
                fields.text("country", ValueFormatChecks::country),
                fields.text("region", ValueFormatChecks::region),
                fields.optional("open", ValueFormatChecks::hash));
        fields.end();
        return place;
    }
}
