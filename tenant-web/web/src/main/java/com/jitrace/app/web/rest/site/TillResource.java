package com.jitrace.app.web.rest.site;

import com.jitrace.app.goods.movement.TillSaleService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Sales and returns at the caller's own shop. */
@Path("till")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class TillResource {
    public record TillRequest(List<String> codes) {}

    @Inject
    private TillSaleService tillSaleService;

    @POST
    @Path("sales")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "sellAtShop", summary = "Sell at the caller's shop")
    @RequestBody(content = @Content(example = """
            {"codes": ["7F3KQXSJM1BPHGQSPCDN"]}
            """))
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response sell(
            TillRequest request,
            @BeanParam ResponseLanguage language,
            @Context HttpServletRequest http,
            @Context UriInfo address) {
        return RestResponses.recorded(
                tillSaleService.sell(
                        new GoodsSelection.Codes(request.codes()),
                        RestResponses.keyed(http, address, language.chosen())),
                language.chosen(),
                Map.of());
    }

    @POST
    @Path("returns")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "returnAtShop", summary = "Take a sale back at the caller's shop")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response takeBack(TillRequest request, @BeanParam ResponseLanguage language) {
        return RestResponses.recorded(
                tillSaleService.takeBack(new GoodsSelection.Codes(request.codes())), language.chosen(), Map.of());
    }
}
