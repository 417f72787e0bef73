package com.jitrace.app.web.rest;

import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.text.Language;
import jakarta.ws.rs.WebApplicationException;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names where something happened. */
public interface PlaceFields {
    @Schema(
            description =
                    "An ISO 3166-2 code like DE-HH, a name that only one region has, the name of a country, or a Chinese address like 广东省汕头市潮南区")
    Optional<String> region();

    @Schema(description = "Up to 80 characters; used only with a region")
    Optional<String> city();

    /** Empty without a region; refuses a place that is not known. */
    default Optional<PlaceInput> where() {
        return region().map(region -> new UnresolvedPlaceInput(region, city().orElse("")))
                .map(typed -> PlaceInput.read(typed).orElseThrow(() -> refusal(typed)));
    }

    private static WebApplicationException refusal(UnresolvedPlaceInput typed) {
        String choices = typed.certain().isEmpty() ? typed.choicesAsTyped(Language.ENGLISH) : "";
        return RequestValidation.refuse(
                "PLACE",
                "The region must be an ISO 3166-2 code like FR-ARA, a name that only one region has, or a Chinese address; the city up to 80 characters."
                        + (choices.isEmpty() ? "" : " It may be one of these: " + choices + "."));
    }
}
