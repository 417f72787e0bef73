package com.jitrace.app.web.rest.passport;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** A passport by its product's identifier, without sign-in. */
@Path("dppsByProductId/{id}")
@Produces("application/json")
@RequestScoped
public class DppsByProductResource {
    @Inject
    private DppPassportReader dppPassportReader;

    @GET
    @Operation(operationId = "readDPPByProductId", summary = "Read a product's passport")
    @APIResponse(
            responseCode = "200",
            description = "The passport",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(type = SchemaType.OBJECT, description = DppPassportReader.CONTENT)))
    @APIResponse(responseCode = "403", ref = "OtherProblem")
    public Response read(
            @BeanParam DppQuery query,
            @QueryParam("representation") @Parameter(description = DppPassportReader.FORMS) @Nullable
                    String representation) {
        return dppPassportReader.answer(query, representation);
    }
}
