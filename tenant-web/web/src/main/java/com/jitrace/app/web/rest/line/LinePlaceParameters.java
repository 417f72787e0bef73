package com.jitrace.app.web.rest.line;

import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.web.rest.PlaceFields;
import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameters that say where a line is. */
public class LinePlaceParameters implements PlaceFields {
    @QueryParam("region")
    @Parameter(description = "Of the line, like CN-SC; else that of the caller's site")
    private @Nullable String region;

    @QueryParam("city")
    @Parameter(description = "Used only with a region")
    private @Nullable String city;

    @Override
    public Optional<String> region() {
        return Optional.ofNullable(region);
    }

    @Override
    public Optional<String> city() {
        return Optional.ofNullable(city);
    }

    public ImportOptions options(LastUserPlaceService lastUserPlaceService) {
        return ImportPlaceOption.of(where().or(lastUserPlaceService::ofOwnSiteForAnyBrand));
    }
}
