package com.jitrace.app.web.rest.movement;

import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.RequestScoped;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * Finds places offline: regions by the beginning of their names, cities by name or coordinates. Only for signed-in users; a consumer's position
 * stays in the browser.
 */
@Path("places")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PlaceSearchResource {
    private static final int TEXT_CHARACTERS_MAX = 80;

    public record FoundCity(
            String city,
            String country,
            @Schema(description = "ISO 3166-2") String region,

            @Schema(description = "City and region in English")
            String name) {
        static FoundCity of(Cities.City city) {
            return new FoundCity(city.name(), city.country(), city.region(), city.where(Language.ENGLISH));
        }
    }

    public record FoundRegion(
            @Schema(description = "ISO 3166-2") String code, String name) {}

    public record Coordinates(
            @DecimalMin(value = "-90", message = "degrees from -90 to 90")
            @DecimalMax(value = "90", message = "degrees from -90 to 90")
            double lat,

            @DecimalMin(value = "-180", message = "degrees from -180 to 180")
            @DecimalMax(value = "180", message = "degrees from -180 to 180")
            double lon) {}

    @GET
    @Operation(operationId = "findCitiesByName", summary = "Search cities by name")
    public List<FoundCity> cities(@QueryParam("city") @Nullable String city) {
        return Cities.named(shortened(city)).stream().map(FoundCity::of).toList();
    }

    @GET
    @Path("regions")
    @Operation(
            operationId = "findRegions",
            summary = "Find regions",
            description = "At most twelve, named in the language of the header Accept-Language.")
    public List<FoundRegion> regions(
            @Parameter(description = "The beginning of a region's name, code or country") @QueryParam("text") @Nullable
                    String text,
            @HeaderParam("Accept-Language") @Nullable String languages) {
        Language language = Language.choose(Optional.empty(), Optional.ofNullable(languages));
        return Regions.proposals(shortened(text), language).stream()
                .map(region -> new FoundRegion(region.code(), region.name()))
                .toList();
    }

    @POST
    @Path("nearest")
    @Consumes("application/json")
    @Operation(
            operationId = "findNearestCity",
            summary = "Find the city nearest to coordinates",
            description = "The coordinates are in the body, because addresses are logged. They are not kept.")
    public List<FoundCity> nearest(Coordinates point) {
        return Cities.nearest(point.lat(), point.lon()).stream()
                .map(FoundCity::of)
                .toList();
    }

    private static String shortened(@Nullable String text) {
        String given = text == null ? "" : text.strip();
        return given.substring(0, Math.min(TEXT_CHARACTERS_MAX, given.length()));
    }
}
