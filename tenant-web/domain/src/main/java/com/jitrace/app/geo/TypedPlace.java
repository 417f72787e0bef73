package com.jitrace.app.geo;

import com.jitrace.app.text.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A place as a form or a file has it. Each text may be blank, and a city or country may stand where the region belongs. */
public record TypedPlace(String region, String city, String country) {
    private static final String EVERYWHERE = "*";

    /** Like "BY" or "NRW", which is no village of that name. */
    private static final Pattern ABBREVIATION = Pattern.compile("[A-Z]{1,3}|[A-Za-z]{2}(-\\w{1,3})?");

    /** A few countries have regions with such names, but in a list they usually mean a sales area. */
    private static final Pattern DIRECTION = Pattern.compile(
            "(north|south|east|west|ern|central|centre|center|nord|sud|ost|mitte|est|ouest|norte|sur|este|oeste|centro|[东南西北中部区])+");

    public TypedPlace(String region, String city) {
        this(region, city, "");
    }

    /** The region (ISO 3166-2), or the country (ISO 3166-1) if no more is said. Empty when the texts name none or several, or contradict each other. */
    public Optional<String> certain() {
        return country.isBlank() ? withoutCountry() : Countries.read(country).flatMap(this::inCountry);
    }

    private Optional<String> withoutCountry() {
        if (region.isBlank()) {
            return ofCityAlone(city);
        } else if (code().isPresent()) {
            return code();
        }
        List<String> named = namedRegions();
        Optional<String> asCountry = Countries.named(region);
        if (asCountry.isPresent() && Regions.usuallyNamed(region).isEmpty()) {
            return new TypedPlace("", city).inCountry(asCountry.get());
        } else if (named.isEmpty()) {
            return ABBREVIATION.matcher(region.strip()).matches()
                    ? abbreviatedRegionOfCity()
                    : ofCityAlone(region).filter(code -> cityRegions(EVERYWHERE).isEmpty() || hasCity(code));
        }
        return Regions.outermost(named.stream().filter(this::hasCity).toList())
                .or(() -> Regions.outermost(named).filter(code -> !isDirection() && !contradictsCity(code)));
    }

    private Optional<String> inCountry(String area) {
        if (code().isPresent()) {
            return code().filter(code -> Areas.contains(area, code));
        }
        List<String> named = Stream.concat(
                        Stream.of(abbreviatedIn(area)).filter(Regions::known), namedRegions().stream())
                .filter(code -> Areas.contains(area, code))
                .toList();
        if (!named.isEmpty()) {
            return Regions.outermost(named.stream().filter(this::hasCity).toList())
                    .or(() -> Regions.outermost(named)
                            .filter(code -> !isDirection() || city.isBlank())
                            .filter(code -> isDistrictOf(code)
                                    || Cities.dominantRegion(city, area).isEmpty()));
        } else if (city.isBlank() && !region.isBlank()) {
            return new TypedPlace("", region).ofCityIn(area);
        }
        return cityRegions(area).isEmpty()
                        && region.isBlank()
                        && Cities.dominantRegion(city).isEmpty()
                ? Optional.of(area)
                : ofCityIn(area);
    }

    private Optional<String> ofCityIn(String area) {
        return Regions.outermost(cityRegions(area)).or(() -> Cities.dominantRegion(city, area));
    }

    /** Also reads "Paris, France" and "Miami, FL, US". */
    private static Optional<String> ofCityAlone(String typed) {
        List<String> parts = List.of(typed.strip().split("\\s*,\\s*", -1));
        return switch (parts.size()) {
            case 2 -> new TypedPlace(parts.getLast(), parts.getFirst()).certain();
            case 3 -> new TypedPlace(parts.get(1), parts.getFirst(), parts.getLast()).certain();
            default ->
                Regions.outermost(new TypedPlace("", typed).cityRegions(EVERYWHERE))
                        .filter(code -> Areas.contains(Countries.named(typed).orElse(EVERYWHERE), code));
        };
    }

    /** "FL" with Miami, or "FR" with Lyon. */
    private Optional<String> abbreviatedRegionOfCity() {
        return Regions.outermost(cityRegions(EVERYWHERE).stream()
                .filter(code -> Areas.contains(code, abbreviatedIn(Areas.country(code)))
                        || Areas.country(code).equalsIgnoreCase(region.strip()))
                .filter(code -> code.length() > 2)
                .toList());
    }

    private String abbreviatedIn(String area) {
        return area + "-" + region.strip().toUpperCase(Locale.ROOT);
    }

    /** A code is taken as it is, also from a suggestion like "DE-HH · Hamburg, Germany" or "FR · France". */
    private Optional<String> code() {
        String first = Spelling.plain(region).split("[\\s·,]+", 2)[0];
        return Regions.code(region.contains("·") ? Areas.onChain(first) : first)
                .filter(Areas::known)
                .map(Areas::fromChain);
    }

    /** Without its dash, a code is also a word: "Inga" is not IN-GA. */
    private List<String> namedRegions() {
        return region.isBlank()
                ? List.of()
                : Regions.named(region).stream()
                        .filter(code -> !Spelling.fold(code).equals(Spelling.fold(region)))
                        .toList();
    }

    private List<String> cityRegions(String area) {
        return city.isBlank()
                ? List.of()
                : Cities.regionsOf(city).stream()
                        .filter(code -> Areas.contains(area, code))
                        .toList();
    }

    private boolean hasCity(String code) {
        return Areas.overlap(cityRegions(EVERYWHERE), code);
    }

    private boolean isDirection() {
        return DIRECTION.matcher(Spelling.fold(region)).matches();
    }

    /** Small places are not listed, so only a large city elsewhere, or one that exists only abroad, speaks against a region. */
    private boolean contradictsCity(String code) {
        String area = Areas.country(code);
        return !cityRegions(EVERYWHERE).isEmpty()
                && !isDistrictOf(code)
                && (cityRegions(area).isEmpty()
                        || Cities.dominantRegion(city, area).isPresent());
    }

    /** Where the region is itself a city, like Beijing, the other text can be one of its districts. */
    private boolean isDistrictOf(String code) {
        return Cities.dominantRegion(region).equals(Optional.of(code));
    }

    /** The regions that may be meant, best first; all are in the country, if one is named. */
    public List<String> candidates() {
        String area = Countries.read(country)
                .or(() -> Countries.named(region).filter(any -> namedRegions().isEmpty()))
                .orElse(EVERYWHERE);
        List<String> named = Stream.of(
                        regions(region.isBlank() ? Cities.named(city) : Cities.called(city)),
                        namedRegions(),
                        regions(Cities.called(region)))
                .flatMap(List::stream)
                .toList();
        boolean misspelt = !region.isBlank()
                && namedRegions().isEmpty()
                && Cities.called(region).isEmpty();
        return Stream.concat(misspelt ? Regions.nearest(region).stream() : Stream.empty(), named.stream())
                .filter(code -> Areas.contains(area, code))
                .distinct()
                .toList();
    }

    private static List<String> regions(List<Cities.City> cities) {
        return cities.stream().map(Cities.City::region).toList();
    }
}
