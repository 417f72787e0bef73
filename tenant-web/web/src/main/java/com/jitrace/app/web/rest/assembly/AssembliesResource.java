package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.AsBuiltComparison;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.rest.assembly.AssemblyBenchRequest.AssemblyRequest;
import com.jitrace.app.web.rest.assembly.AssemblyBenchRequest.PartRemovalRequest;
import com.jitrace.app.web.rest.assembly.AssemblyBenchRequest.PieceCountRequest;
import com.jitrace.app.web.rest.assembly.AssemblyBenchRequest.ScrapRequest;
import com.jitrace.app.web.rest.assembly.AssemblyFields.CountedPieces;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.Valid;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Building parts into items, with the bills of material and the stock of counted pieces. */
@Path("assemblies")
@Produces("application/json")
@Consumes("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK})
public class AssembliesResource {
    public record AssemblyComparisonRequest(
            String item,
            Optional<List<String>> parts,
            Optional<List<@Valid CountedPieces>> counted,

            @Schema(description = "False if more parts follow; otherwise missing parts are a fault")
            Optional<Boolean> whole)
            implements AssemblyFields {}

    public record AssemblyComparison(
            boolean complete,
            List<ComparedBillLine> lines,
            @Schema(description = "Why it cannot be built") List<RestResponses.Fault> troubles,

            @Schema(description = "The parts that were taken out of a sold item before")
            Optional<List<String>> used) {}

    public record ComparedBillLine(
            @Schema(description = "The part number's id") String part,
            long quantity,
            TracingMode tracing,
            boolean shown,

            @Schema(description = "Pieces that are in the item already")
            long inside,

            @Schema(description = "Pieces of this request") long added,
            long missing,

            @Schema(description = "Of a material, like 2.5 g; the whole numbers are then rounded up")
            Optional<String> missingAmount) {
        static ComparedBillLine of(AsBuiltComparison.Line line) {
            BillOfMaterialView.Line designed = line.designed();
            return new ComparedBillLine(
                    designed.part().value(),
                    designed.unit().whole(designed.quantity()),
                    designed.tracing(),
                    designed.shown(),
                    designed.unit().whole(line.inside()),
                    designed.unit().whole(line.added()),
                    designed.unit().whole(line.missing()),
                    designed.unit().amount(line.missing()));
        }
    }

    public record PieceBalance(
            @Schema(description = "Its id on the chain") String lot,

            @Schema(description = "Empty if this organisation does not know it")
            String label,

            String product,
            long quantity,

            @Schema(description = "Of a material, like 35.5 g; the whole numbers are then rounded up")
            Optional<String> amount,

            Optional<String> expires) {}

    public record BillAnswer(
            String product,

            @Schema(description = "From 1; 0 if there is no bill yet")
            int version,

            List<BillLine> lines) {
        static BillAnswer of(BillOfMaterialView bill) {
            return new BillAnswer(
                    bill.product().value(),
                    bill.version(),
                    bill.lines().stream().map(BillLine::of).toList());
        }
    }

    public record BillLine(
            @Schema(description = "The part number's id") String part,
            long quantity,
            TracingMode tracing,

            @Schema(description = "Whether the product's page shows these parts")
            boolean shown,

            @Schema(description = "Of a material, like 35.5 g; the whole numbers are then rounded up")
            Optional<String> amount,

            Optional<String> tolerance) {
        static BillLine of(BillOfMaterialView.Line line) {
            MaterialMeasureUnit unit = line.unit();
            return new BillLine(
                    line.part().value(),
                    unit.whole(line.quantity()),
                    line.tracing(),
                    line.shown(),
                    unit.amount(line.quantity()),
                    Optional.of(line.tolerance()).filter(count -> count > 0).map(unit::written));
        }
    }

    @Inject
    private AssemblyService assemblyService;

    @Inject
    private BillOfMaterialService billOfMaterialService;

    @POST
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "assembleItem", summary = "Build parts into an item")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response assemble(AssemblyRequest request) {
        return RestResponses.recorded(
                assemblyService.assemble(request.scanned(), request.whole().orElse(true), request.where()));
    }

    @POST
    @Path("comparisons")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "compareAssembly",
            summary = "Compare parts with the bill of material",
            description = "Records nothing.")
    public AssemblyComparison compare(AssemblyComparisonRequest request) {
        AsBuiltComparison built =
                assemblyService.compare(request.scanned(), request.whole().orElse(true));
        return new AssemblyComparison(
                built.complete(),
                built.lines().stream().map(ComparedBillLine::of).toList(),
                built.refusals().stream()
                        .map(refusal -> RestResponses.Fault.of(refusal.subject(), refusal))
                        .toList(),
                RestResponses.unlessEmpty(built.used()));
    }

    @POST
    @Path("removals")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "removeParts",
            summary = "Take parts out of an item",
            description = "The holder of the item then holds them.")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response takeOut(PartRemovalRequest request) {
        return RestResponses.recorded(assemblyService.takeOut(request.scanned(), request.where()));
    }

    @POST
    @Path("scraps")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "scrapItems", summary = "Scrap items", description = "This is final.")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response scrap(ScrapRequest request) {
        return RestResponses.recorded(
                assemblyService.scrap(request.codes(), request.reason().orElse(""), request.where()));
    }

    @POST
    @Path("stock")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "countPieces", summary = "Count pieces in, out or over to a partner", description = """
            `amount` may name a related unit, as in `2.5 kg` for grams. `1,500` is refused, because it has two \
            meanings. `quantity` is whole units; entries on the chain count thousandths of a material's unit.\
            """)
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response count(PieceCountRequest request) {
        AssemblyRecorder.Flow flow = request.pieces();
        return RestResponses.recorded(
                request.lot().isPresent()
                        ? assemblyService.count(
                                RequestValidation.organisation(RequestValidation.text(request.brand(), "brand")),
                                request.lot().get(),
                                flow,
                                request.where())
                        : assemblyService.count(
                                new ProductId(RequestValidation.text(request.product(), "product")),
                                RequestValidation.text(request.label(), "label"),
                                flow,
                                request.where()));
    }

    @GET
    @Path("stock")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
    @Operation(operationId = "listCountedPieces", summary = "List the counted pieces in stock, by lot")
    public List<PieceBalance> stock() {
        return assemblyService.stock().stream()
                .map(one -> new PieceBalance(
                        one.lot(),
                        one.label(),
                        one.productId().value(),
                        one.unit().whole(one.quantity()),
                        one.unit().amount(one.quantity()),
                        one.days().expires().map(LocalDate::toString)))
                .toList();
    }

    @GET
    @Path("bills/{product}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getBillOfMaterial", summary = "Get a product's newest bill of material")
    public BillAnswer bill(@PathParam("product") String product) {
        return billOfMaterialService
                .find(new ProductId(product))
                .map(BillAnswer::of)
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("bills/{product}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "saveBillOfMaterial", summary = "Save a new version of a bill of material")
    @APIResponseSchema(value = BillAnswer.class, responseCode = "201")
    public Response design(@PathParam("product") String product, BillOfMaterialRequest request) {
        return switch (billOfMaterialService.save(
                new ProductId(product), request.billLines(billOfMaterialService::unit))) {
            case BillOfMaterialService.Saved saved ->
                Response.status(Response.Status.CREATED)
                        .entity(BillAnswer.of(saved.bill()))
                        .build();
            case BillOfMaterialService.NotSaved not ->
                RestResponses.refused(
                        "NOT_SAVED", "Nothing was saved", List.of(RestResponses.Fault.of(product, not.code())));
        };
    }
}
