package com.jitrace.app.web.rest.site;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.recalllist.TillRecallListService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The lists with which a till stops recalled items without a network. */
@Path("recall-lists")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class TillRecallListsResource {
    @Schema(description = "Specified in docs/spec/recall-list.md")
    public record RecallListAnswer(
            @Schema(description = "Its party") String brand,
            @Schema(description = "The signed JSON text") String list,

            @Schema(description = "The brand's Ed25519 key, in base64")
            String key,

            String signature) {}

    @Inject
    private TillRecallListService tillRecallListService;

    @GET
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "listRecallLists", summary = "Get each brand's signed recall list")
    public List<RecallListAnswer> all() {
        return tillRecallListService.all().stream()
                .map(one -> new RecallListAnswer(one.brand().value(), one.list(), one.key(), one.signature()))
                .toList();
    }

    @GET
    @Path("{brand}/filter")
    @Produces("*/*")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "getRecallFilter",
            summary = "Get the filter of a recall list",
            description = "Fetch it when its hash in the list has changed.")
    @APIResponse(
            responseCode = "200",
            description = "The filter",
            content = @Content(mediaType = "application/octet-stream"))
    public Response filter(@PathParam("brand") String brand) {
        return Response.ok(
                        tillRecallListService.filter(new PartyId(brand)).orElseThrow(RequestValidation::notFound),
                        "application/octet-stream")
                .build();
    }
}
