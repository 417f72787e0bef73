package com.jitrace.app.web.rest.partner;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.governance.territory.TerritoryPeriod;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Where a partner may sell, and since when. */
@Path("partners/{party}/territories")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER})
public class TerritoriesResource {
    public record TerritoryAnswer(
            @Schema(description = "The id of the authorisation under which it holds")
            String authorisation,

            @Schema(description = "Ids of products, or only *")
            List<String> products,

            @Schema(description = "Codes of countries, regions and divisions, or only *")
            List<String> areas,

            @Schema(description = "Of the areas, in English")
            List<String> names,

            @Schema(description = "The first moment, in milliseconds since 1970")
            long from,

            @Schema(description = "The last moment, in milliseconds since 1970")
            long until) {
        static TerritoryAnswer of(TerritoryPeriod period) {
            List<String> areas = period.areas().stream().sorted().toList();
            return new TerritoryAnswer(
                    period.authorisation().id(),
                    period.authorisation().products(),
                    areas,
                    areas.stream()
                            .map(area -> area.equals("*") ? area : Regions.name(area, Language.ENGLISH))
                            .toList(),
                    period.from(),
                    period.until());
        }
    }

    public record TerritoryRequest(
            @Schema(description = "Countries, regions, cities and counties by name or code, or only *")
            List<String> places,

            @Schema(description = "The first moment, in milliseconds since 1970; now if it is left out")
            Optional<Long> from) {}

    @Inject
    private TerritoryService territories;

    @GET
    @Operation(
            operationId = "listTerritories",
            summary = "List a partner's territories",
            description = "The latest first, with earlier and future ones. A partner can ask for its own.")
    public List<TerritoryAnswer> all(@PathParam("party") String party) {
        return territories.periods(new PartyId(party)).orElseThrow(RequestValidation::notFound).stream()
                .map(TerritoryAnswer::of)
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "moveTerritory", summary = "Change a partner's territory")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response move(@PathParam("party") String party, TerritoryRequest request) {
        return switch (territories.move(new PartyId(party), String.join(";", request.places()), request.from())) {
            case TerritoryService.Moved moved ->
                Response.accepted(new SubmissionAccepted(moved.submissions(), Optional.empty(), Optional.empty()))
                        .build();
            case TerritoryService.NotMoved not -> ListChangeResponse.refused(not.faults());
            case TerritoryService.UnknownPartner unknown -> throw RequestValidation.notFound();
        };
    }
}
