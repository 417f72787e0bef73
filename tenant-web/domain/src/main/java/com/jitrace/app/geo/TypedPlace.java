package com.jitrace.app.geo;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A place as a form or a file has it. Either text may be blank, and a city may stand where the region belongs. */
public record TypedPlace(String region, String city) {
    /** The region (ISO 3166-2); empty when the texts name none, or several. */
    public Optional<String> certain() {
        if (region.isBlank()) {
            return city.isBlank()
                    ? Optional.empty()
                    : Cities.onlyRegion(city).filter(code -> isNoOtherCountry(city, code));
        }
        if (Regions.known(region)) {
            return Optional.of(region);
        }
        List<String> named = Regions.named(region);
        if (named.size() > 1) {
            List<String> withCity = regions(Cities.called(city)).stream()
                    .filter(named::contains)
                    .toList();
            return withCity.size() == 1 ? Optional.of(withCity.getFirst()) : Regions.read(region);
        }
        // an abbreviation like "BY" or "NRW" is no village of that name
        return Regions.read(region)
                .or(() -> region.strip().matches("[A-Z]{1,3}|[A-Za-z]{2}(-\\w{1,3})?")
                        ? Optional.empty()
                        : new TypedPlace("", region).certain());
    }

    private static boolean isNoOtherCountry(String name, String region) {
        return Regions.countryNamed(name).map(region::startsWith).orElse(true);
    }

    /** The regions that may be meant, best first. */
    public List<String> candidates() {
        if (region.isBlank()) {
            return regions(Cities.named(city));
        }
        List<String> named = Stream.concat(Regions.named(region).stream(), regions(Cities.called(region)).stream())
                .distinct()
                .toList();
        return named.isEmpty() ? Regions.nearest(region) : named;
    }

    private static List<String> regions(List<Cities.City> cities) {
        return cities.stream()
                .map(Cities.City::region)
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();
    }
}
