package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.ResponseLanguage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The places that a typed name can mean, for the app. */
@Path("cities")
@Produces("application/json")
@RequestScoped
public class CitiesResource {
    private static final int NAME_CHARACTERS_MAX = 80;

    public record NamedPlace(
            @Schema(description = "Empty for a whole region")
            String city,

            @Schema(description = "ISO 3166-2") String region,

            @Schema(description = "City and region, to be shown")
            String name) {
        static NamedPlace of(String city, String region, Language language) {
            return new NamedPlace(city, region, Regions.withCity(city, region, language));
        }
    }

    @GET
    @Operation(
            operationId = "findCities",
            summary = "Search cities and regions by name",
            description = "At most one place for each region.")
    public List<NamedPlace> named(
            @QueryParam("name") @DefaultValue("") @Parameter(description = "Of a city or region") String typed,
            @BeanParam ResponseLanguage answerLanguage) {
        String given = typed.strip();
        String name = given.substring(0, Math.min(given.length(), NAME_CHARACTERS_MAX));
        Language language = answerLanguage.ofConsumer();
        Map<String, NamedPlace> byRegion = new LinkedHashMap<>();
        Cities.named(name).stream()
                .filter(city -> Regions.known(city.region()))
                .forEach(city ->
                        byRegion.putIfAbsent(city.region(), NamedPlace.of(city.name(), city.region(), language)));
        Regions.named(name).forEach(region -> byRegion.putIfAbsent(region, NamedPlace.of("", region, language)));
        Countries.named(name)
                .map(AreaHierarchy::onChain)
                .ifPresent(country -> byRegion.put(country, NamedPlace.of("", country, language)));
        return List.copyOf(byRegion.values());
    }
}
