package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The number of codes of a part number that each supplier may draw from the signed-in manufacturer's quota. */
@Path("allotments")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class AllotmentsResource {
    public record AllotmentRequest(
            @Schema(description = "The supplier's party") String party,
            @Schema(description = "The part number's id") String product,

            @Schema(description = "The most codes that the supplier may draw in total")
            long codes,

            @Schema(
                    description =
                            "Up to 100 GTINs of goods that it may ship as this part under their maker's codes; without it they stay")
            Optional<List<String>> sources,

            @Schema(
                    description =
                            "Whether the parts in its sheets carry its own serial numbers or marks, and get no labels; without it this stays")
            Optional<Boolean> marks) {}

    public record AllotmentAnswer(
            long granted,

            @Schema(description = "Codes drawn so far, which count against the grant")
            long drawn) {}

    public record AllotmentRow(
            @Schema(description = "The supplier's party") String party,
            @Schema(description = "The supplier's name") String supplier,
            @Schema(description = "The part number's id") String product,
            @Schema(description = "The part number's name") String part,
            long granted,
            long drawn,
            @Schema(description = "The approved GTINs") List<String> sources,
            boolean marks) {}

    @Inject
    private CodeAllotmentService codeAllotmentService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listAllotments", summary = "List the codes granted to suppliers")
    public List<AllotmentRow> all() {
        return codeAllotmentService.all().stream()
                .map(row -> new AllotmentRow(
                        row.party().value(),
                        row.supplier(),
                        row.product().value(),
                        row.part(),
                        row.granted(),
                        row.drawn(),
                        row.sources(),
                        row.marks()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "grantCodes", summary = "Grant codes to a supplier")
    @APIResponseSchema(value = AllotmentAnswer.class, responseCode = "200")
    public Response grant(AllotmentRequest request) {
        return switch (codeAllotmentService.grant(
                new PartyId(request.party()),
                new ProductId(request.product()),
                request.codes(),
                request.sources(),
                request.marks())) {
            case CodeAllotmentService.Granted granted ->
                Response.ok(new AllotmentAnswer(granted.granted(), granted.drawn()))
                        .build();
            case CodeAllotmentService.NotGranted not
            when not.code().equals("part.unknown") -> throw RequestValidation.notFound();
            case CodeAllotmentService.NotGranted not ->
                RestResponses.refused(
                        "NOT_GRANTED",
                        "Nothing was granted",
                        List.of(RestResponses.Fault.of("", not.code(), not.argument())));
        };
    }
}
