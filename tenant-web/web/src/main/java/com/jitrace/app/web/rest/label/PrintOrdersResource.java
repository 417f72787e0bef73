package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.PrintFileDownloadService;
import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintOrderService;
import com.jitrace.app.goods.printing.PrintOrderStepResult;
import com.jitrace.app.goods.printing.PrintOrderViewService;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.goods.printing.PrintRunReportService;
import com.jitrace.app.goods.printing.PrintedItemReleaseService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Print orders, for their brand and their printer. */
@Path("print-orders")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PrintOrdersResource {
    public record PrintOrderRequest(
            String batch,
            Optional<Integer> first,
            Optional<Integer> last,
            LabelFormat format,

            @Schema(description = "Its id; without it, the standard design")
            Optional<String> design,

            @Schema(description = "Most labels in one file") Optional<Integer> perFile,
            Optional<String> lot,

            @Schema(description = "A partner's party; without it, the brand prints itself")
            Optional<String> printer,

            Optional<String> note) {}

    public record PrintOrderAsked(
            String id,

            @Schema(description = "An administrator decides about it at /approvals")
            String approval,

            @Schema(description = "Warnings about the labels")
            Optional<List<FileReadingRemarkResponse>> notes) {}

    public record PrintReportRequest(
            @Schema(description = "How many labels are good")
            int printed,

            @Schema(description = "All others: codes as scanned, or the numbers on the labels, like 12 or 40-45")
            List<String> wasted) {}

    public record PrintAcceptance(
            @Schema(description = "The number of the report that you have read")
            int report) {}

    public record PrintRelease(
            Optional<Integer> first, Optional<Integer> last, Optional<String> region, Optional<String> city)
            implements PlaceFields {}

    @Inject
    private PrintOrderService printOrderService;

    @Inject
    private PrintOrderViewService printOrderViewService;

    @Inject
    private PrintFileDownloadService printFileDownloadService;

    @Inject
    private PrintRunReportService printRunReportService;

    @Inject
    private PrintedItemReleaseService printedItemReleaseService;

    @GET
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "listPrintOrders", summary = "List print orders", description = "Newest first.")
    @APIResponseSchema(value = PrintOrderResponse[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                ListQuery.PAGE_ROWS_MAX,
                offset -> printOrderViewService.page(ListQuery.skipping(offset)).rows(),
                this::describe);
    }

    @POST
    @Consumes("application/json")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "orderPrint", summary = "Order labels", description = "Another person must approve it.")
    @APIResponseSchema(value = PrintOrderAsked.class, responseCode = "202")
    public Response order(PrintOrderRequest request) {
        return answer(
                printOrderService.order(new PrintRequest(
                        new BatchRef(request.batch()),
                        request.first().orElse(0),
                        request.last(),
                        request.design().orElse(""),
                        request.format(),
                        request.perFile(),
                        request.lot().orElse(""),
                        new PartyId(request.printer().orElse("")),
                        request.note().orElse(""))),
                ordered -> Response.accepted(new PrintOrderAsked(
                                ordered.id(), ordered.approval(), FileReadingRemarkResponse.of(ordered.warnings())))
                        .location(URI.create("/api/v1/print-orders/" + ordered.id()))
                        .build());
    }

    @GET
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "getPrintOrder", summary = "Get a print order")
    public PrintOrderResponse one(@PathParam("id") String id) {
        return printOrderViewService.find(id).map(this::describe).orElseThrow(RequestValidation::notFound);
    }

    @GET
    @Path("{id}/archive")
    @Produces("*/*")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "downloadPrintArchive", summary = "Download the labels, once", description = """
            | format | most labels in a file | in an order |
            |---|---|---|
            | PDF | 5,000 | 100,000 |
            | ZPL | 100,000 | 1,000,000 |
            | SVG, in inner ZIPs | 1,000 | 10,000 |
            | CSV | 1,000,000 | 1,000,000 |

            You can choose smaller files, such as one for each roll, up to 1,000 files. PDFs are split at full \
            sheets. The ZIP also has `preview.svg`, `SHA256SUMS` for `sha256sum -c`, and `manifest.json`, which \
            gives `name`, `count`, `sha256`, `first` and `last` for each of its `files`. The order's page shows the \
            hash of the whole ZIP. Labels, files and manifest count items from 1; `first` and `last` in REST count \
            from 0.

            - **ZPL**: the first line stores logo and words in the printer as a black picture, so it needs no \
            Chinese font. Each further line is one label. To resume after a restart of the printer, send the first \
            line again. Match the design's resolution to the printer's.
            - **PDF** has embedded fonts, black vector symbols and an RGB logo, without bleed or crop marks.
            - **SVG** uses Liberation Sans or Arial and a Chinese font of the computer that opens it.
            - **CSV** has `number`, `gtin`, `serial`, `digital_link`, `element_string`, `lot`, `expires` and \
            `best_before`, and `inner_code` if the design has the hidden code. A cap's design adds `inner_link`, the \
            content of its QR code. A lot that a spreadsheet would take for a formula, like `-7` or `A;-7`, [gets an \
            apostrophe](/manual/docs/integrate/inputs.md#formulas-in-exported-csv); print such lots from another \
            format.\
            """)
    @APIResponse(responseCode = "200", description = "The ZIP", content = @Content(mediaType = "application/zip"))
    @APIResponse(responseCode = "422", ref = "Refused")
    public Response download(@PathParam("id") String id, @Context HttpServletRequest request) {
        // JAX-RS calls this method for HEAD too, which must not use up the download
        return request.getMethod().equals(HttpMethod.GET)
                ? answer(printFileDownloadService.download(id), FileDownloads::stream)
                : RestExceptionMapper.response(Problem.of(405));
    }

    @POST
    @Path("{id}/reopenings")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "reopenPrintOrder", summary = "Allow one more download")
    @APIResponseSchema(value = PrintOrderResponse.class, responseCode = "200")
    public Response reopen(@PathParam("id") String id) {
        return changed(printFileDownloadService.reopen(id));
    }

    @POST
    @Path("{id}/withdrawals")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "withdrawPrintOrder", summary = "Withdraw a print order")
    @APIResponseSchema(value = PrintOrderResponse.class, responseCode = "200")
    public Response withdraw(@PathParam("id") String id) {
        return changed(printFileDownloadService.withdraw(id));
    }

    @POST
    @Path("{id}/reports")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "reportPrint",
            summary = "Report good and wasted labels",
            description = "It replaces an earlier report.")
    @APIResponseSchema(value = PrintOrderResponse.class, responseCode = "200")
    public Response report(@PathParam("id") String id, PrintReportRequest request) {
        return changed(printRunReportService.report(id, request.printed(), request.wasted()));
    }

    @POST
    @Path("{id}/acceptances")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "acceptPrintReport", summary = "Accept a report and cancel its wasted codes")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response accept(@PathParam("id") String id, PrintAcceptance request) {
        return answer(
                printRunReportService.accept(id, request.report()),
                waiting -> Response.accepted(new SubmissionAccepted(
                                waiting.outboxIds(), Optional.of(waiting.items()), Optional.empty()))
                        .build());
    }

    @POST
    @Path("{id}/releases")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "releasePrinted", summary = "Release the items with good labels")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response release(@PathParam("id") String id, PrintRelease request) {
        return RestResponses.recorded(printedItemReleaseService
                .release(id, request.first().orElse(0), request.last().orElse(Integer.MAX_VALUE), request.where())
                .orElseThrow(RequestValidation::notFound));
    }

    private PrintOrderResponse describe(PrintOrder order) {
        return PrintOrderResponse.of(
                order, printOrderViewService.brandName(order), printOrderViewService.balance(order));
    }

    private Response changed(PrintOrderStepResult<PrintOrder> outcome) {
        return answer(outcome, order -> Response.ok(describe(order)).build());
    }

    private static <T> Response answer(PrintOrderStepResult<T> outcome, Function<T, Response> success) {
        return switch (outcome) {
            case PrintOrderStepResult.Done<T> done -> success.apply(done.value());
            case PrintOrderStepResult.Refused<T> refused -> ListChangeResponse.refused(refused.faults());
            case PrintOrderStepResult.Unknown<T> unknown -> throw RequestValidation.notFound();
        };
    }
}
