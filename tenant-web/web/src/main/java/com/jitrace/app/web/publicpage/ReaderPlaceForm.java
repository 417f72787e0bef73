package com.jitrace.app.web.publicpage;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TypedPlace;
import com.jitrace.app.text.Language;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks a consumer for a place without a script: a city or region by its name, or a country and then one of its regions. */
public final class ReaderPlaceForm {
    private static final int CANDIDATES_MAX = 8;

    private final PageRequest asked;
    private final String likelyCountry;
    private final Map<String, String> found;

    /** @param itemsCountry ISO 3166-1 country in which the item was last recorded, or ""; its places are offered first */
    ReaderPlaceForm(PageRequest asked, String itemsCountry) {
        this.asked = asked;
        this.likelyCountry = itemsCountry.isEmpty() && asked.language().equals(Language.CHINESE) ? "CN" : itemsCountry;
        this.found = asked.city().map(typed -> found(typed, asked)).orElse(Map.of());
    }

    /** A possible place, with the address of the page for it. */
    public record Candidate(String name, String link) {}

    /** The address for the place when the typed text names only one, or one far larger than its namesakes. A redirect would keep the form's anchor, so it has its own. */
    Optional<String> onlyOne() {
        if (asked.city().isEmpty() || asked.region().isPresent()) {
            return Optional.empty();
        }
        // a country, or a text like "Paris, France"
        Optional<String> whole =
                new TypedPlace(typed(), "").certain().filter(place -> Countries.known(place) || found.isEmpty());
        if (whole.isPresent()) {
            return whole.map(place -> Regions.of(place, asked.language()).isEmpty()
                    ? asked.forRegion(place) + "#top"
                    : asked.forCountry(place));
        }
        return new TypedPlace(typed(), "")
                .certain()
                .filter(region -> found.size() == 1)
                .or(this::dominant)
                .map(region -> asked.forRegion(region) + "#top");
    }

    /** Not where a country or another region has the name too, like Washington. A part of a region, like the département Paris, has no cities of its own. */
    private Optional<String> dominant() {
        List<String> regions =
                Regions.named(typed()).stream().filter(Cities::existIn).toList();
        return Cities.dominantRegion(typed())
                .filter(region -> regions.isEmpty() || regions.contains(region))
                .filter(region ->
                        Countries.named(typed()).map(region::startsWith).orElse(true));
    }

    /** Whether the form is open, because a place was or is being chosen. */
    public boolean isOpen() {
        return asked.city().isPresent()
                || asked.country().isPresent()
                || asked.region().isPresent()
                || isLocating();
    }

    /** Whether the browser's position is to be used. */
    public boolean isLocating() {
        return asked.shown().contains(PageRequest.Extra.LOCATE);
    }

    public String locateLink() {
        return asked.address().path() + "?locate=1&" + asked.kept() + "#place";
    }

    /** Address of the page to which the script appends the found region. */
    public String regionLink() {
        return asked.address().path() + "?" + asked.kept() + "&region=";
    }

    public String typed() {
        return asked.city().orElse("");
    }

    /** The chosen region's name, or "". */
    public String chosen() {
        return asked.region().map(code -> Regions.name(code, asked.language())).orElse("");
    }

    public List<Candidate> candidates() {
        return found.entrySet().stream()
                .sorted(Comparator.comparing(place -> !place.getKey().startsWith(likelyCountry)))
                .map(place -> new Candidate(place.getValue(), asked.forRegion(place.getKey())))
                .toList();
    }

    public boolean isNothingFound() {
        return asked.city().isPresent() && found.isEmpty();
    }

    /** Whether the list of countries is shown: after a search without a result, or on request. */
    public boolean isByCountry() {
        return isNothingFound() || (asked.country().isPresent() && regions().isEmpty());
    }

    public List<Regions.Choice> countries() {
        return Regions.countries(asked.language());
    }

    /** The regions of the chosen country. */
    public List<Regions.Choice> regions() {
        return asked.country()
                .filter(code -> !code.isEmpty())
                .map(code -> Regions.of(code, asked.language()))
                .orElse(List.of());
    }

    /** ISO 3166-1, or "". */
    public String country() {
        return asked.country().orElse("");
    }

    public String countryName() {
        return asked.country()
                .filter(code -> !code.isEmpty())
                .map(code -> Regions.countryName(code, asked.language()))
                .orElse("");
    }

    public String listLink() {
        return asked.forCountry("");
    }

    /** The regions for the typed text, each once, with the name under which it was found. */
    private static Map<String, String> found(String typed, PageRequest asked) {
        Map<String, String> found = new LinkedHashMap<>();
        Regions.named(typed).forEach(code -> found.put(code, Regions.name(code, asked.language())));
        Cities.named(typed).stream()
                .filter(city -> !city.region().isEmpty())
                .forEach(city -> found.putIfAbsent(
                        city.region(),
                        city.name(asked.language()) + ", " + Regions.name(city.region(), asked.language())));
        found.keySet().retainAll(found.keySet().stream().limit(CANDIDATES_MAX).toList());
        return found;
    }
}
