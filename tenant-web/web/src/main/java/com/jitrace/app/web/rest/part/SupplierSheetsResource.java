package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.supply.registration.SupplierSheet;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.supply.registration.SupplierSheetService;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.ImportArchiveParameter;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The sheets that a manufacturer enters for its suppliers. */
@Path("supplier-sheets")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class SupplierSheetsResource {
    public record SupplierSheetAnswer(
            @Schema(description = "Of the codes that its new parts got, in the order of its rows")
            String batch,

            @Schema(description = "The supplier's party") String party,
            String supplier,
            String product,
            String part,
            int pieces,

            @Schema(description = "Whether the parts carry the supplier's marks, and get no labels")
            boolean marks,

            @Schema(description = "The number of the order whose link brought it, or empty")
            String order,

            @Schema(description = "Milliseconds since 1970") long enteredAt,

            @Schema(description = "The gate knows its parts once it is FINAL")
            SupplierSheetService.SheetState state) {
        static SupplierSheetAnswer of(SupplierSheetService.ListedSheet listed) {
            SupplierSheet sheet = listed.sheet();
            return new SupplierSheetAnswer(
                    sheet.ref().value(),
                    sheet.partyId().value(),
                    listed.supplier(),
                    sheet.productId().value(),
                    listed.part(),
                    sheet.pieces(),
                    sheet.marks(),
                    sheet.orderNumber(),
                    sheet.enteredAt(),
                    listed.state());
        }
    }

    @Inject
    private SupplierSheetService sheets;

    @Inject
    private DirectImportService directImportService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(
            operationId = "listSupplierSheets",
            summary = "List the sheets of suppliers",
            description = "Newest first.")
    @APIResponseSchema(value = SupplierSheetAnswer[].class, responseCode = "200")
    public Response list(@BeanParam PageParameters slice) {
        return slice.list(SupplierSheetService.ROWS_MAX, sheets::list, SupplierSheetAnswer::of);
    }

    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importSupplierSheet",
            summary = "Enter a supplier's own sheet of parts",
            description =
                    "The columns are serial, lot, heat, box, quantity, made, expires, best before, certificate, and one for each characteristic. The answer has the new batch, or several for more than 60,000 pieces.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(
            @BeanParam SupplierSheetParameters said,
            @BeanParam ImportArchiveParameter archive,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(SupplierSheetImporter.KIND, archive.in(said.options())), file, Integer.MAX_VALUE));
    }

    @GET
    @Path("{batch}/labels")
    @Produces({"application/pdf", "application/json"})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "downloadSheetLabels",
            summary = "Download the labels for a supplier's sheet",
            description = "Up to 2,400 on A4 sheets of 24.")
    @APIResponse(responseCode = "200", description = "The labels", content = @Content(mediaType = "application/pdf"))
    public Response labels(
            @PathParam("batch") String batch,
            @QueryParam("first") @DefaultValue("0") @Parameter(description = "0, 2400, 4800 and so on") String first) {
        return sheets.labels(new BatchRef(batch), PageParameters.number("first", first, 0))
                .map(pdf -> FileDownloads.of(batch + ".pdf", "application/pdf", pdf))
                .orElseThrow(RequestValidation::notFound);
    }
}
