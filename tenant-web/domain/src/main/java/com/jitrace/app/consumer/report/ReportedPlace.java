package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import java.util.Optional;

/**
 * The place of a report. Either field of its form may have a whole address.
 *
 * @param city as it was typed, or else the one in the region's field; or ""
 */
public record ReportedPlace(CheckLocation location, String city) {
    /** Empty if a region is typed and not understood. An unknown city is kept as a text. */
    public static Optional<ReportedPlace> read(String region, String city) {
        Optional<String> area = new UnresolvedPlaceInput(region, "")
                .area()
                .filter(named -> !named.equals(AreaHierarchy.country(named)))
                .map(named -> AdministrativeDivisions.of(AreaHierarchy.region(named), city)
                        .orElse(named))
                .or(() -> new UnresolvedPlaceInput(region, city).area())
                .or(() -> new UnresolvedPlaceInput(region, "").area());
        if (area.isEmpty() && !region.isBlank()) {
            return Optional.empty();
        }
        return Optional.of(new ReportedPlace(
                CheckLocation.named(area.orElse("")), city.isBlank() ? RecordedCityName.of(area.orElse("")) : city));
    }

    /** ISO 3166, or "". */
    public String region() {
        return location.region();
    }
}
