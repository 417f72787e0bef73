package com.jitrace.app.web.rest.code;

import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeCancellationService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Batches of codes of the signed-in brand. */
@Path("batches")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeBatchesResource {
    public record BatchAnswer(
            String ref,
            String product,
            String gtin,
            int count,
            String licence,

            @Schema(description = "The commitment to its codes")
            String root,

            @Schema(description = "Milliseconds since 1970") long orderedAt,
            CodeBatch.State state,
            String job,

            @Schema(description = "0 until the job has sent the batch to the chain")
            long submission) {
        static BatchAnswer of(CodeBatch batch) {
            return new BatchAnswer(
                    batch.ref().value(),
                    batch.productId().value(),
                    batch.gtin().value(),
                    batch.count(),
                    batch.licenceId(),
                    batch.root(),
                    batch.orderedAt(),
                    batch.state(),
                    batch.jobId(),
                    batch.outboxId());
        }
    }

    @AcceptsFieldsOf(BatchAnswer.class)
    public record CodeOrderRequest(
            @Schema(description = "The product's id") String product, int count) {}

    public record CodeOrderAnswer(String batch, String job) {}

    public record ExportRequest(
            @Schema(
                    enumeration = {"print", "csv", "svg", "pdf", "zpl"},
                    description =
                            "print is the list for a printer, csv the same with the hidden codes, the others are finished labels")
            String format,

            @Schema(description = "Without it, all codes") Optional<Integer> first,
            Optional<Integer> last) {}

    public record ExportAsked(
            @Schema(description = "An administrator decides about it at /approvals")
            String approval) {}

    public record CancellationRequest(int first, int last) {}

    @Inject
    private CodeOrderService codeOrderService;

    @Inject
    private ProductListQueries productListQueries;

    @Inject
    private CodeExportService codeExportService;

    @Inject
    private CodeCancellationService codeCancellationService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listBatches", summary = "List batches", description = "Newest first, up to 500 rows.")
    @APIResponseSchema(value = BatchAnswer[].class, responseCode = "200")
    public Response all(
            @Parameter(description = "Only those of the product with this id") @QueryParam("product") @DefaultValue("")
                    String product,
            @BeanParam PageParameters slice) {
        return slice.list(
                CodeOrderService.ROWS_MAX,
                offset -> productListQueries
                        .orders(
                                new ProductId(product),
                                new ListQuery("", "", false, 1, CodeOrderService.ROWS_MAX, offset))
                        .rows(),
                BatchAnswer::of);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "orderCodes", summary = "Order codes", description = """
            A job makes the codes and sends their commitment to the chain.

            The batch's `submission` is 0 until the job has submitted the batch to the chain.\
            """)
    @RequestBody(content = @Content(example = """
            {"product": "e45f3f1c21e53df27f1607fe3d9e54da", "count": 100}
            """))
    @APIResponseSchema(value = CodeOrderAnswer.class, responseCode = "202")
    public Response order(CodeOrderRequest request) {
        return switch (codeOrderService.order(new ProductId(request.product()), request.count())) {
            case CodeOrderService.Ordered ordered ->
                Response.accepted(new CodeOrderAnswer(ordered.ref().value(), ordered.job()))
                        .location(URI.create("/api/v1/batches/" + ordered.ref()))
                        .build();
            case CodeOrderService.NotOrdered not ->
                RestResponses.refused(
                        "NOT_ORDERED",
                        "No codes were ordered",
                        List.of(RestResponses.Fault.of("", not.code(), not.argument())));
        };
    }

    @GET
    @Path("{ref}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getBatch", summary = "Get a batch")
    public BatchAnswer one(@PathParam("ref") String ref) {
        return codeOrderService.find(new BatchRef(ref)).map(BatchAnswer::of).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{ref}/exports")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "askForCodes", summary = "Ask for a batch's codes or labels", description = """
            Another person must approve it.

            The format `print` is the list for a printer, and `csv` adds the hidden codes. `pdf` gives A4 sheets of \
            24 plain labels and `svg` a ZIP file of images, each for up to 10,000 codes. `zpl` gives labels of 40 × \
            40 mm at 203 dpi.\
            """)
    @RequestBody(content = @Content(example = """
            {"format": "print"}
            """))
    @APIResponseSchema(value = ExportAsked.class, responseCode = "202")
    public Response export(@PathParam("ref") String ref, ExportRequest request) {
        CodeExportService.Asking asking = request.first()
                .map(first -> codeExportService.ask(
                        new BatchRef(ref), request.format(), first, RequestValidation.whole(request.last(), "last")))
                .orElseGet(() -> codeExportService.askForAll(new BatchRef(ref), request.format()));
        return switch (asking) {
            case CodeExportService.Asked asked ->
                Response.accepted(new ExportAsked(asked.request().id()))
                        .location(URI.create(
                                "/api/v1/approvals/" + asked.request().id()))
                        .build();
            case CodeExportService.NotAsked not ->
                refused("NOT_ASKED", "Nothing was asked for", ref, not.code(), not.argument());
        };
    }

    @POST
    @Path("{ref}/cancellations")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "cancelCodes",
            summary = "Cancel codes that were never released",
            description = "This cannot be undone.")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response cancel(@PathParam("ref") String ref, CancellationRequest request) {
        return switch (codeCancellationService.cancel(new BatchRef(ref), request.first(), request.last())) {
            case CodeCancellationService.Waiting waiting -> RestResponses.waiting(waiting.outboxId());
            case CodeCancellationService.NotCancelled not ->
                refused("NOT_CANCELLED", "No code was cancelled", ref, not.code(), not.argument());
        };
    }

    /** Answers 404 for references that are no batch of this brand, also when they belong to another one. */
    private static Response refused(String code, String title, String ref, String key, String argument) {
        if (key.equals("capture.unknown-batch")) {
            throw RequestValidation.notFound();
        }
        return RestResponses.refused(code, title, List.of(RestResponses.Fault.of(ref, key, argument)));
    }
}
