package com.jitrace.app.web.publicpage;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Asks a consumer for a place without a script: by its name, or from the lists of countries, provinces and cities. */
public final class ConsumerPlaceForm {
    /** A longer list comes only on request, to keep the page small. */
    private static final int PROVINCES_UNASKED_MAX = 60;

    private final ItemPageParameters asked;
    private final String likelyCountry;
    private final List<String> found;

    /** @param itemsCountry ISO 3166-1 country in which the item should be, or ""; its places are offered first */
    ConsumerPlaceForm(ItemPageParameters asked, String itemsCountry) {
        this.asked = asked;
        this.likelyCountry = itemsCountry.isEmpty() && asked.language().equals(Language.CHINESE) ? "CN" : itemsCountry;
        this.found = asked.city()
                .map(typed -> new ConsumerCityInput(typed).candidates())
                .orElse(List.of());
    }

    /** A possible place, with the address of the page for it. */
    public record Candidate(String name, String link) {}

    /** The address for the place when nothing is left to choose. A redirect would keep the form's anchor, so it has its own. */
    Optional<String> onlyOne() {
        if (isGiven()) {
            return Optional.empty();
        }
        return asked.province()
                .filter(province -> cities().isEmpty())
                .or(() -> asked.city().flatMap(typed -> new ConsumerCityInput(typed).area()))
                .map(area -> hasProvinces(area) ? asked.forCountry(area) : link(area) + "#top");
    }

    private boolean hasProvinces(String area) {
        return Countries.known(area)
                && !ConsumerPlaceChoices.provinces(area, asked.language()).isEmpty();
    }

    private String link(String area) {
        return asked.forLocation(CheckLocation.named(area));
    }

    /** Whether the page compares a place. */
    public boolean isGiven() {
        return !asked.location().isEmpty();
    }

    /** Whether the form is open, because a place is being chosen. */
    public boolean isOpen() {
        return asked.city().isPresent()
                || asked.country().isPresent()
                || asked.province().isPresent();
    }

    /** The country whose towns the script loads, or "". */
    public String likelyCountry() {
        return likelyCountry;
    }

    /** Address of the page to which the script appends the cities that it has found. */
    public String nearLink() {
        return asked.forLocation(CheckLocation.NONE) + "&near=";
    }

    /** The list to choose from: the cities of the province that was given, else the provinces of a country. */
    public String chooseLink() {
        String region = asked.location().region();
        if (Regions.known(region)) {
            String province = AreaHierarchy.withParents(region).getLast();
            if (!ConsumerPlaceChoices.cities(province, asked.language()).isEmpty()) {
                return asked.forProvince(province);
            }
        }
        return asked.forCountry(isGiven() ? AreaHierarchy.country(region) : likelyCountry);
    }

    public String typed() {
        return asked.city().orElse("");
    }

    public List<Candidate> candidates() {
        return found.stream()
                .sorted(Comparator.comparing(area -> !area.startsWith(likelyCountry)))
                .map(area -> new Candidate(Regions.name(area, asked.language()), link(area)))
                .toList();
    }

    public boolean isNothingFound() {
        return asked.city().isPresent() && found.isEmpty();
    }

    /** Whether the list of countries is shown: on request, or after a search without a result where there is no other list. */
    public boolean isByCountry() {
        return (isNothingFound() || asked.country().isPresent()) && provinces().isEmpty();
    }

    public List<Regions.Choice> countries() {
        return Regions.countries(asked.language());
    }

    /** Those of the chosen country, else of the likely one; empty while cities are offered. */
    public List<Regions.Choice> provinces() {
        if (asked.province().isPresent() || !found.isEmpty() || country().isEmpty()) {
            return List.of();
        }
        List<Regions.Choice> provinces = ConsumerPlaceChoices.provinces(country(), asked.language());
        return isOpen() || provinces.size() <= PROVINCES_UNASKED_MAX ? provinces : List.of();
    }

    /** Those of the chosen province. */
    public List<Regions.Choice> cities() {
        return asked.province()
                .map(province -> ConsumerPlaceChoices.cities(province, asked.language()))
                .orElse(List.of());
    }

    /** ISO 3166-1, or "". */
    public String country() {
        return asked.province().map(AreaHierarchy::country).or(asked::country).orElse(likelyCountry);
    }

    public String countryName() {
        return country().isEmpty() ? "" : Regions.countryName(country(), asked.language());
    }

    public String provinceName() {
        return asked.province()
                .map(code -> Regions.shortName(code, asked.language()))
                .orElse("");
    }

    /** The page for all of the province or country whose list is shown. */
    public String wholeLink() {
        return link(asked.province().orElse(country()));
    }

    public String provincesLink() {
        return asked.forCountry(country());
    }

    public String countriesLink() {
        return asked.forCountry("");
    }
}
