package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.RequestScoped;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The places that a typed name can mean, for the app. */
@Path("cities")
@Produces("application/json")
@RequestScoped
public class CitiesResource {
    private static final int NAME_CHARACTERS_MAX = 80;

    @GET
    public JsonArray named(@Context UriInfo address) {
        String given = Objects.requireNonNullElse(address.getQueryParameters().getFirst("name"), "")
                .strip();
        String name = given.substring(0, Math.min(given.length(), NAME_CHARACTERS_MAX));
        Language language = Requests.language(address);
        Map<String, JsonObject> byRegion = new LinkedHashMap<>();
        Cities.named(name).stream()
                .filter(city -> Regions.known(city.region()))
                .forEach(city -> byRegion.putIfAbsent(city.region(), place(city.name(), city.region(), language)));
        Regions.named(name).forEach(region -> byRegion.putIfAbsent(region, place("", region, language)));
        return JsonFactory.array(byRegion.values()).build();
    }

    private static JsonObject place(String city, String region, Language language) {
        return JsonFactory.object()
                .add("city", city)
                .add("region", region)
                .add("name", Regions.withCity(city, region, language))
                .build();
    }
}
