package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.despatch.DespatchAnnouncementService;
import com.jitrace.app.goods.despatch.DespatchCountService;
import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Despatches and their differences, for sender and receiver. */
@Path("despatches")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class DespatchesResource {
    public record AnnouncementRequest(
            @Schema(description = "The addressee's party") String to, DespatchAdviceFields advice) {}

    public record AnnouncedDespatch(String id) {}

    @Inject
    private DespatchQueries despatchQueries;

    @Inject
    private DespatchAnnouncementService despatchAnnouncementService;

    @Inject
    private DespatchCountService despatchCountService;

    @GET
    @Operation(operationId = "listDespatches", summary = "List despatches, those that differ first")
    @APIResponseSchema(value = DespatchResponse[].class, responseCode = "200")
    public Response all(
            @QueryParam("number") @Parameter(description = "A part of a despatch or order number") @Nullable
                    String number,
            @BeanParam PageParameters slice) {
        return slice.list(
                DespatchQueries.ROWS_MAX,
                offset -> despatchQueries
                        .page(new ListQuery(
                                Objects.requireNonNullElse(number, "").strip(),
                                "",
                                false,
                                1,
                                DespatchQueries.ROWS_MAX,
                                offset))
                        .rows(),
                DespatchResponse::of);
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "readDespatch", summary = "Read a despatch")
    public DespatchResponse one(@PathParam("id") String id) {
        return despatchQueries.find(id).map(DespatchResponse::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "announceDespatch", summary = "Announce a despatch or replace its lines")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @APIResponseSchema(value = AnnouncedDespatch.class, responseCode = "200")
    public Response announce(AnnouncementRequest request, @BeanParam ResponseLanguage language) {
        return switch (despatchAnnouncementService.announce(
                new PartyId(request.to()), request.advice().read())) {
            case DespatchAnnouncementService.Announced announced ->
                Response.ok(new AnnouncedDespatch(announced.id())).build();
            case DespatchAnnouncementService.NotAnnounced not ->
                RestResponses.recorded(new RecordingResult.NotRecorded(not.refusals()), language.chosen(), Map.of());
        };
    }

    @DELETE
    @Path("{id}/surplus")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "removeSurplus", summary = "Take extra goods out of the count")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public void removeSurplus(@PathParam("id") String id) {
        if (!despatchCountService.removeSurplus(id)) {
            throw RequestValidation.notFound();
        }
    }
}
