package com.jitrace.app.web.console.form;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.goods.recording.PlaceInput;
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
    public Optional<PlaceInput> where() {
        return PlaceInput.read(new UnresolvedPlaceInput(region, city)).filter(place -> !hasMovedOn());
    }

    public void show(PlaceInput place, Language language) {
        region = AreaHierarchy.asTyped(place.region(), language);
        city = place.city();
        shown = List.of(region, city);
    }

    /** Whether the person left the region that was filled in, and typed a city that lies only elsewhere. */
    private boolean hasMovedOn() {
        if (region.isBlank() || !region.equals(shown.getFirst()) || city.equals(shown.getLast())) {
            return false;
        }
        List<Cities.City> cities = Cities.called(city);
        return !cities.isEmpty()
                && cities.stream().noneMatch(one -> AreaHierarchy.overlap(region.split(" ", 2)[0], one.region()));
    }

    /** The text that was not understood. */
    public String typed() {
        return region.isBlank() || hasMovedOn() ? city : region;
    }

    /** Whether the typed text names no place, or several. */
    public boolean unread() {
        boolean typed = !region.isBlank() || !city.isBlank();
        return typed && where().isEmpty();
    }

    /** The places that have the typed name, else similar regions, as texts to type; "" if there are none. */
    public String meant(Language language) {
        return new UnresolvedPlaceInput(hasMovedOn() ? "" : region, city).choicesAsTyped(language);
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
