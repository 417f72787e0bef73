package com.jitrace.app.web.rest;

import com.jitrace.app.geo.TypedPlace;
import com.jitrace.app.goods.recording.PlaceInput;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names where something happened. */
public interface PlaceFields {
    @Schema(description = "An ISO 3166-2 code like DE-HH, a name that only one region has, or the name of a country")
    Optional<String> region();

    @Schema(description = "Up to 80 characters; used only with a region")
    Optional<String> city();

    /** Empty without a region; refuses a place that is not known. */
    default Optional<PlaceInput> where() {
        String city = city().orElse("");
        return region().map(
                        region -> PlaceInput.read(
                                        new TypedPlace(region, city).certain().orElse(""), city)
                                .orElseThrow(
                                        () -> Requests.refuse(
                                                "PLACE",
                                                "The region must be an ISO 3166-2 code like FR-ARA or a name that only one region has, the city up to 80 characters.")));
    }
}
