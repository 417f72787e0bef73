package com.jitrace.app.web.rest.passport;

import com.jitrace.app.web.rest.RequestValidation;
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

/** An earlier version of a passport, without sign-in. */
@Path("dppsByIdAndDate/{id}")
@Produces("application/json")
@RequestScoped
public class DppsByDateResource {
    @Inject
    private DppPassportReader dppPassportReader;

    @GET
    @Operation(
            operationId = "readDPPVersionByIdAndDate",
            summary = "Read a passport as it was",
            description = "The date is required.")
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
        if (query.time().isEmpty()) {
            throw RequestValidation.missing("date");
        }
        return dppPassportReader.answer(query, representation);
    }
}
