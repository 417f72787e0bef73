package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Part numbers of the signed-in manufacturer: products that suppliers make to a specification. */
@Path("parts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartsResource {
    public record PartNumberAnswer(
            @Schema(description = "The product's id") String product,
            String name,
            String gtin,
            TracingMode tracing,

            @Schema(description = "Of the newest specification, from 1")
            int version,

            String writtenBy,
            @Schema(description = "Milliseconds since 1970") long writtenAt,
            PartSpecification specification) {
        static PartNumberAnswer of(SpecificationService.Row row) {
            return new PartNumberAnswer(
                    row.product().id().value(),
                    row.product().name(),
                    row.product().gtin(),
                    row.number().tracing(),
                    row.specification().version(),
                    row.specification().writtenBy(),
                    row.specification().writtenAt(),
                    PartSpecification.of(row.specification().specification()));
        }
    }

    public record SpecificationAnswer(
            @Schema(description = "From 1; unchanged when the specification is the same")
            int version,

            String hash) {}

    @Inject
    private SpecificationService specificationService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listPartNumbers", summary = "List part numbers")
    public List<PartNumberAnswer> all() {
        return specificationService.all().stream().map(PartNumberAnswer::of).toList();
    }

    @GET
    @Path("{product}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getPartNumber", summary = "Get a part number with its specification")
    public PartNumberAnswer one(@PathParam("product") String product) {
        return specificationService
                .find(new ProductId(product))
                .map(PartNumberAnswer::of)
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{product}")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(
            operationId = "specifyPart",
            summary = "Write the next specification of a part",
            description = "Makes a product a part number, or adds the next version of its specification.")
    public SpecificationAnswer specify(@PathParam("product") String product, SpecificationRequest request) {
        return switch (specificationService.specify(
                new ProductId(product), request.chosenTracing(), request.specification())) {
            case SpecificationService.Specified specified ->
                new SpecificationAnswer(specified.version(), specified.hash());
            case SpecificationService.UnknownProduct unknown -> throw RequestValidation.notFound();
        };
    }
}
