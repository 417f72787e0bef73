package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A place as a form, a file or a request has it. Each text may be blank, and a city, a country or a whole Chinese address may stand where the region
 * belongs.
 */
public record UnresolvedPlaceInput(String region, String city, String country) {
    private static final String EVERYWHERE = "*";

    /** Like "BY" or "NRW", which is no village of that name. */
    private static final Pattern ABBREVIATION = Pattern.compile("[A-Z]{1,3}|[A-Za-z]{2}(-\\w{1,3})?");

    /** A few countries have regions with such names, but in a list they usually mean a sales area. */
    private static final Pattern DIRECTION = Pattern.compile(
            "(north|south|east|west|ern|central|centre|center|nord|sud|ost|mitte|est|ouest|norte|sur|este|oeste|centro|[东南西北中部区])+");

    public UnresolvedPlaceInput(String region, String city) {
        this(region, city, "");
    }

    /** The region (ISO 3166-2), or the country (ISO 3166-1) if no more is said. Empty when the texts name none or several, or contradict each other. */
    public Optional<String> certain() {
        ChineseAddress address = address();
        if (!address.meanings().isEmpty()) {
            return address.certain()
                    .map(division -> division.province().code())
                    .filter(code ->
                            !address.rest().endsWith(city.strip()) || region.isBlank() || !contradictsCity(code));
        }
        return country.isBlank() ? withoutCountry() : Countries.read(country).flatMap(this::inCountry);
    }

    /** The finest area that the texts name for certain: a division if there is one, else the same as {@link #certain}. */
    public Optional<String> area() {
        return certain()
                .map(code -> AdministrativeDivisions.of(code, cityIn(code)).orElse(code));
    }

    /**
     * The city as it is recorded. A Chinese address gives its official names below the province, without the street; a city in the place of the
     * region moves here; any other text stays as it was typed.
     */
    public String recordedCity() {
        return certain().map(this::cityIn).orElse(city);
    }

    private String cityIn(String code) {
        Optional<ChineseDivision> division = address().certain().filter(one -> !one.isProvince());
        if (division.isPresent()) {
            // what a released version recorded rightly keeps its spelling, because sites are recognised by it
            boolean complete = AdministrativeDivisions.of(code, city)
                            .filter(division.get().code()::equals)
                            .isPresent()
                    && ChineseAddress.read(city, ChineseDivision.of(code))
                            .rest()
                            .isEmpty();
            return complete ? city : division.get().chineseInProvince();
        }
        String town = region.split(",", 2)[0].strip();
        boolean townAsRegion = city.isBlank()
                && code().isEmpty()
                && namedRegions().isEmpty()
                && AdministrativeDivisions.of(code, town).isPresent();
        return townAsRegion ? town : city;
    }

    /** The texts as an address in mainland China, unless they name another country. */
    private ChineseAddress address() {
        boolean inChina = Countries.read(country).filter("CN"::equals).isPresent();
        if (!(inChina || country.isBlank()) || isDirection()) {
            return ChineseAddress.NONE;
        }
        Optional<ChineseDivision> byCode = AdministrativeDivisions.chinese(Regions.firstWord(region));
        if (byCode.isPresent()) {
            return Optional.of(ChineseAddress.read(city, byCode))
                    .filter(address -> !address.meanings().isEmpty())
                    .orElseGet(() -> new ChineseAddress(List.of(byCode.get()), city.strip(), false, true));
        }
        if (code().isPresent() || !(region.isBlank() || ChineseAddress.hasChinese(region))) {
            Optional<ChineseDivision> province =
                    code().or(() -> Regions.read(region)).flatMap(ChineseDivision::of);
            // a code is taken as it is
            return Optional.of(ChineseAddress.read(city, province))
                    .filter(address -> province.isPresent() && address.certain().isPresent())
                    .orElse(ChineseAddress.NONE);
        }
        ChineseAddress address = ChineseAddress.read(region + " " + city);
        boolean alsoElsewhere = !inChina
                && !address.official()
                && (Countries.named(region + city).isPresent()
                        || Stream.concat(
                                        Regions.named(region + city).stream(), Cities.regionsOf(region + city).stream())
                                .anyMatch(code -> address.meanings().stream()
                                        .noneMatch(one -> AreaHierarchy.contains(code, one.code()))));
        return alsoElsewhere ? new ChineseAddress(address.meanings(), address.rest(), true, false) : address;
    }

    /** The {@link #choices} as texts for a region's field, like "CN-110105 · 北京市朝阳区"; "" if there are none. */
    public String choicesAsTyped(Language language) {
        return choices().stream()
                .map(area -> AdministrativeDivisions.chinese(area).isPresent() ? area : AreaHierarchy.region(area))
                .distinct()
                .map(area -> AreaHierarchy.asTyped(area, language))
                .collect(Collectors.joining("; "));
    }

    /** The areas that may be meant, best first: divisions where the texts name some, else as {@link #candidates}. */
    public List<String> choices() {
        String town = (city.isBlank() ? region : city).split(",", 2)[0];
        List<String> divisions =
                address().meanings().stream().map(ChineseDivision::code).toList();
        Stream<String> others = candidates().stream()
                .filter(code -> !AreaHierarchy.overlap(divisions, code))
                .map(code -> AdministrativeDivisions.of(code, town).orElse(code));
        return Stream.concat(divisions.stream(), others).distinct().toList();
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
            return new UnresolvedPlaceInput("", city).inCountry(asCountry.get());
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
            return code().filter(code -> AreaHierarchy.contains(area, code));
        }
        List<String> named = Stream.concat(
                        Stream.of(abbreviatedIn(area)).filter(Regions::known), namedRegions().stream())
                .filter(code -> AreaHierarchy.contains(area, code))
                .toList();
        if (!named.isEmpty()) {
            return Regions.outermost(named.stream().filter(this::hasCity).toList())
                    .or(() -> Regions.outermost(named)
                            .filter(code -> !isDirection() || city.isBlank())
                            .filter(code -> isDistrictOf(code)
                                    || Cities.dominantRegion(city, area).isEmpty()));
        } else if (city.isBlank() && !region.isBlank()) {
            return new UnresolvedPlaceInput("", region).ofCityIn(area);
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
            case 2 -> new UnresolvedPlaceInput(parts.getLast(), parts.getFirst()).certain();
            case 3 -> new UnresolvedPlaceInput(parts.get(1), parts.getFirst(), parts.getLast()).certain();
            default ->
                Regions.outermost(new UnresolvedPlaceInput("", typed).cityRegions(EVERYWHERE))
                        .filter(code ->
                                AreaHierarchy.contains(Countries.named(typed).orElse(EVERYWHERE), code))
                        .filter(code -> !code.startsWith("CN-")
                                || AdministrativeDivisions.chineseCitiesCalled(typed).stream()
                                        .allMatch(other -> AreaHierarchy.contains(code, other)));
        };
    }

    /** "FL" with Miami, or "FR" with Lyon. */
    private Optional<String> abbreviatedRegionOfCity() {
        return Regions.outermost(cityRegions(EVERYWHERE).stream()
                .filter(code -> AreaHierarchy.contains(code, abbreviatedIn(AreaHierarchy.country(code)))
                        || AreaHierarchy.country(code).equalsIgnoreCase(region.strip()))
                .filter(code -> code.length() > 2)
                .toList());
    }

    private String abbreviatedIn(String area) {
        return area + "-" + region.strip().toUpperCase(Locale.ROOT);
    }

    /** A code is taken as it is, also from a suggestion like "DE-HH · Hamburg, Germany" or "FR · France". */
    private Optional<String> code() {
        String first = Regions.firstWord(region);
        return Regions.code(region.contains("·") ? AreaHierarchy.onChain(first) : first)
                .filter(AreaHierarchy::known)
                .map(AreaHierarchy::fromChain);
    }

    /** Without its dash, a code is also a word: "Inga" is not IN-GA. */
    private List<String> namedRegions() {
        return region.isBlank()
                ? List.of()
                : Regions.named(region).stream()
                        .filter(code -> !SpellingNormaliser.fold(code).equals(SpellingNormaliser.fold(region)))
                        .toList();
    }

    private List<String> cityRegions(String area) {
        return city.isBlank()
                ? List.of()
                : Cities.regionsOf(city).stream()
                        .filter(code -> AreaHierarchy.contains(area, code))
                        .toList();
    }

    private boolean hasCity(String code) {
        return AreaHierarchy.overlap(cityRegions(EVERYWHERE), code);
    }

    private boolean isDirection() {
        return DIRECTION.matcher(SpellingNormaliser.fold(region)).matches();
    }

    /** Small places are not listed, so only a large city elsewhere, or one that exists only abroad, speaks against a region. */
    private boolean contradictsCity(String code) {
        String area = AreaHierarchy.country(code);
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
                        address().meanings().stream()
                                .map(one -> one.province().code())
                                .toList(),
                        regions(region.isBlank() ? Cities.named(city) : Cities.called(city)),
                        namedRegions(),
                        regions(Cities.called(region)),
                        AdministrativeDivisions.chineseCitiesCalled(region + city).stream()
                                .map(AreaHierarchy::region)
                                .toList())
                .flatMap(List::stream)
                .toList();
        boolean misspelt = !region.isBlank()
                && namedRegions().isEmpty()
                && Cities.called(region).isEmpty()
                && address().meanings().isEmpty();
        return Stream.concat(misspelt ? Regions.nearest(region).stream() : Stream.empty(), named.stream())
                .filter(code -> AreaHierarchy.contains(area, code))
                .distinct()
                .toList();
    }

    private static List<String> regions(List<Cities.City> cities) {
        return cities.stream().map(Cities.City::region).toList();
    }
}
