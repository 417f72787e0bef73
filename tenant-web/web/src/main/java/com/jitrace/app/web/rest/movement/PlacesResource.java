package com.jitrace.app.web.rest.movement;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.RequestScoped;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds places offline: regions by the beginning of their names, cities by name or coordinates. Only for signed-in users; a consumer's position
 * stays in the browser.
 */
@Path("places")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PlacesResource {
    private static final int TEXT_CHARACTERS_MAX = 80;

    /** Cities with this name, with their regions. */
    @GET
    public JsonArray cities(@QueryParam("city") @Nullable String city) {
        return cities(Cities.named(shortened(city)));
    }

    /**
     * Regions whose name, code or country begins with the text: {@code [{"code","name"}]}, at most twelve, named in the language of the
     * Accept-Language header.
     */
    @GET
    @Path("regions")
    public JsonArray regions(
            @QueryParam("text") @Nullable String text, @HeaderParam("Accept-Language") @Nullable String languages) {
        Language language = Language.choose(Optional.empty(), Optional.ofNullable(languages));
        JsonArrayBuilder all = JsonFactory.array();
        Regions.proposals(shortened(text), language)
                .forEach(region ->
                        all.add(JsonFactory.object().add("code", region.code()).add("name", region.name())));
        return all.build();
    }

    /** The city nearest to {@code {"lat":…,"lon":…}} in degrees. The coordinates are in the body, because addresses are logged. */
    @POST
    @Path("nearest")
    @Consumes("application/json")
    public JsonArray nearest(JsonObject request) {
        double latitude = degrees(request, "lat", 90);
        double longitude = degrees(request, "lon", 180);
        return cities(Cities.nearest(latitude, longitude).stream().toList());
    }

    private static String shortened(@Nullable String text) {
        String given = text == null ? "" : text.strip();
        return given.substring(0, Math.min(TEXT_CHARACTERS_MAX, given.length()));
    }

    private static double degrees(JsonObject request, String field, double max) {
        if (request.get(field) instanceof JsonNumber number && Math.abs(number.doubleValue()) <= max) {
            return number.doubleValue();
        }
        throw Requests.refuse("FIELD_FORM", "The field \"" + field + "\" must be degrees up to " + max + ".");
    }

    private static JsonArray cities(List<Cities.City> found) {
        JsonArrayBuilder all = JsonFactory.array();
        found.forEach(city -> all.add(JsonFactory.object()
                .add("city", city.name())
                .add("country", city.country())
                .add("region", city.region())
                .add("name", city.where(Language.ENGLISH))));
        return all.build();
    }
}
