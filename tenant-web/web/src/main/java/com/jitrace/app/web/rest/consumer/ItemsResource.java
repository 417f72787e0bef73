package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Proving;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The verdict on a code for API clients, without sign-in. */
@Path("items/{gtin}/{serial}")
@Produces("application/json")
@RequestScoped
public class ItemsResource {
    /** Stands for "no GTIN" in the address, for codes whose page is /c/…. */
    static final String NO_GTIN = "0".repeat(14);

    private static final String REGION = "[A-Z]{2}-[A-Z0-9]{1,3}";

    @Inject
    private Verifying verifying;

    @Inject
    private Proving proving;

    @Inject
    private GuessPrices guesses;

    @Inject
    private HttpServletRequest http;

    @GET
    public JsonObject verdict(
            @PathParam("gtin") String gtin,
            @PathParam("serial") String serial,
            @QueryParam("region") @Nullable String region,
            @QueryParam("lang") @Nullable String language) {
        return answer(gtin, serial, Optional.ofNullable(region), Optional.ofNullable(language));
    }

    /** The verdict with a check of the place: {@code {"region":"DE-HH"}} or {@code {"city":"Hamburg"}}; coordinates are not accepted. */
    @POST
    @Path("checks")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public JsonObject check(@PathParam("gtin") String gtin, @PathParam("serial") String serial, JsonObject request) {
        String region =
                Requests.optionalText(request, "region").orElseGet(() -> region(Requests.text(request, "city")));
        return answer(gtin, serial, Optional.of(region), Optional.empty());
    }

    /** The region of a city, if all cities with this name are in one region. */
    private static String region(String city) {
        List<String> regions = Cities.called(city).stream()
                .map(Cities.City::region)
                .filter(region -> !region.isEmpty())
                .distinct()
                .toList();
        if (Cities.onlyRegion(city).isEmpty()) {
            throw Requests.refuse(
                    "CITY",
                    regions.isEmpty()
                            ? "No city of this name is known; send \"region\" instead."
                            : "Cities of this name are in " + String.join(", ", regions)
                                    + "; send \"region\" instead.");
        }
        return regions.get(0);
    }

    private JsonObject answer(String gtin, String serial, Optional<String> region, Optional<String> language) {
        if (!gtin.matches("[0-9]{14}")) {
            throw Requests.refuse("GTIN", "A GTIN in this address has 14 digits.");
        }
        if (region.isPresent() && !region.get().matches(REGION)) {
            throw Requests.refuse("REGION", "The region must be an ISO 3166-2 code like DE-HH.");
        }
        ProvableVerdict answer = verifying.checkToProve(
                Optional.of(gtin).filter(given -> !given.equals(NO_GTIN)),
                serial,
                region,
                Visit.of(http.getMethod(), ClientAddress.of(http), http::getHeader));
        Verdict verdict = answer.verdict();
        if (verdict.state() == State.UNKNOWN) {
            guesses.unknownCode(serial);
        }
        return VerdictJson.of(
                verdict,
                proving.prove(answer),
                language.flatMap(Language::named).orElse(Language.ENGLISH));
    }
}
