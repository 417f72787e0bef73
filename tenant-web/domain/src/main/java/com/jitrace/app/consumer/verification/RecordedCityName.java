package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;

/** The text under which a consumer's city is recorded. Verifiers compare it as a text, and pages translate it. */
public final class RecordedCityName {
    private RecordedCityName() {}

    /** The official name of the area's city, in Chinese for China; "" for a region or country, also if it is itself a city. */
    public static String of(String area) {
        String city = AdministrativeDivisions.city(area);
        return AdministrativeDivisions.known(city)
                ? Regions.shortName(
                        city, AreaHierarchy.country(city).equals("CN") ? Language.CHINESE : Language.ENGLISH)
                : "";
    }
}
