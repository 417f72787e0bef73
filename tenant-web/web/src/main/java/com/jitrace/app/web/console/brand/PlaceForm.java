package com.jitrace.app.web.console.brand;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.capture.PlaceInput;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The place of an event as typed: a region by its code or name, with or without a city, or only a city whose name exists in one region. */
public final class PlaceForm {
    private String region = "";
    private String city = "";

    /** The texts that the form began with. */
    private List<String> shown = List.of("", "");

    /** The place; empty when none was typed, or when {@link #unread}. */
    Optional<PlaceInput> where() {
        return known().filter(code -> !hasMovedOn()).flatMap(code -> PlaceInput.read(code, city));
    }

    void show(PlaceInput place, Language language) {
        region = place.region() + " · " + Regions.name(place.region(), language);
        city = place.city();
        shown = List.of(region, city);
    }

    /** Whether the person left the region that was filled in, and typed a city that lies only elsewhere. */
    private boolean hasMovedOn() {
        if (region.isBlank() || !region.equals(shown.getFirst()) || city.equals(shown.getLast())) {
            return false;
        }
        List<Cities.City> cities = Cities.called(city);
        return !cities.isEmpty() && cities.stream().noneMatch(one -> region.startsWith(one.region() + " "));
    }

    /** The text that was not understood. */
    String typed() {
        return region.isBlank() || hasMovedOn() ? city : region;
    }

    /** Whether the typed text names no place, or several. */
    boolean unread() {
        boolean typed = !region.isBlank() || !city.isBlank();
        return typed && where().isEmpty();
    }

    /** The regions with a city of the typed name, else similar regions; best first. */
    List<String> meant() {
        List<String> withCity = regionsOfCity();
        return withCity.isEmpty() && !region.isBlank() ? Regions.nearest(region) : withCity;
    }

    /** A city may stand in the region's field, but only with its whole name, and only if no region is called so. */
    private List<String> regionsOfCity() {
        List<Cities.City> cities = region.isBlank() || hasMovedOn()
                ? Cities.named(city)
                : Regions.named(region).isEmpty() ? Cities.called(region) : List.of();
        return cities.stream()
                .map(Cities.City::region)
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();
    }

    private Optional<String> known() {
        return (region.isBlank() ? Optional.<String>empty() : Regions.read(region))
                .or(() -> Optional.of(regionsOfCity())
                        .filter(regions -> regions.size() == 1)
                        .map(List::getFirst));
    }

    public String getRegion() {
        return region;
    }

    public void setRegion(@Nullable String region) {
        this.region = region == null ? "" : region;
    }

    public String getCity() {
        return city;
    }

    public void setCity(@Nullable String city) {
        this.city = city == null ? "" : city;
    }
}
