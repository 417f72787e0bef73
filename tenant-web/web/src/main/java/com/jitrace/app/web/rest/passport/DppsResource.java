package com.jitrace.app.web.rest.passport;

import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** A passport by its id, without sign-in. */
@Path("dpps/{id}")
@Produces("application/json")
@RequestScoped
public class DppsResource {
    public record PassportRevision(
            @Schema(description = "For the parameter date") String date,

            @Schema(description = "What was changed: model, batch or item")
            String granularity) {}

    @Inject
    private DppPassportReader dppPassportReader;

    @Inject
    private PublicPassportService publicPassportService;

    @GET
    @Operation(operationId = "readDPPById", summary = "Read a passport", description = """
            In passport requests, `{id}` is a percent-encoded link, a GTIN or a code. `?representation=full` returns \
            the expanded format. A pack can add [other formats](/manual/docs/customise/packs/battery.md#forms), \
            which work while it is installed. The brand can get any format, including all non-public fields, from \
            `GET /passports/document`. Requests for unknown codes count towards the limit on guessing codes, as on \
            the consumer's page.\
            """)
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

    @GET
    @Path("elements/{path}")
    @Operation(operationId = "readDataElement", summary = "Read one element of a passport")
    @APIResponse(
            responseCode = "200",
            description = "The element in the full form",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(type = SchemaType.OBJECT, description = DppPassportReader.CONTENT)))
    @APIResponse(responseCode = "403", ref = "OtherProblem")
    public Response element(
            @BeanParam DppQuery query,
            @PathParam("path") @Parameter(description = "Like $.hasBatteryMass.value") String path) {
        return Response.ok(dppPassportReader.required(query).element(path).orElseThrow(RequestValidation::notFound))
                .build();
    }

    @GET
    @Path("versions")
    @Operation(
            operationId = "listPassportVersions",
            summary = "List a passport's versions",
            description = "The newest 50 up to the date, newest first.")
    @APIResponseSchema(value = PassportRevision[].class, responseCode = "200")
    @APIResponse(responseCode = "403", ref = "OtherProblem")
    public Response versions(@BeanParam DppQuery query) {
        return Response.ok(publicPassportService
                        .history(dppPassportReader.required(query).passport())
                        .stream()
                        .map(one -> new PassportRevision(
                                Instant.ofEpochMilli(one.writtenAt()).toString(),
                                one.granularity().id()))
                        .toList())
                .build();
    }

    @GET
    @Path("proofs")
    @Operation(
            operationId = "provePassport",
            summary = "Get a passport's proofs",
            description = "One each for the model, the lot and the item, as far as they have a version.")
    @APIResponseSchema(value = PassportProof[].class, responseCode = "200")
    @APIResponse(responseCode = "403", ref = "OtherProblem")
    public Response proofs(@BeanParam DppQuery query) {
        return Response.ok(dppPassportReader.required(query).passport().layers().stream()
                        .map(layer -> PassportProof.of(layer, publicPassportService.proof(layer)))
                        .toList())
                .build();
    }
}
