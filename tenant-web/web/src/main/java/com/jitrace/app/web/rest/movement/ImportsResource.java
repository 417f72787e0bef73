package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.ImportArchiveParameter;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Imports of movements: POST the file for a dry run, correct faulty cells, and commit it once. */
@Path("imports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ImportsResource {
    private static final int ROWS_AT_ONCE_MAX = 10_000;

    public record ImportReceipt(
            String id,
            String act,
            String sha256,
            int items,

            @Schema(description = "Whether it had been recorded before")
            boolean again,

            List<Long> submissions,

            @Schema(description = "Present while a job records the file, as for more than 10,000 rows")
            Optional<String> job,

            Optional<List<IndustryPackFindingResponse>> findings) {}

    public record ImportCell(int row, String field, String value) {}

    public record ImportCommit(
            @Schema(description = "Skips the rows with a fault")
            Optional<Boolean> leaveOut) {}

    @Inject
    private MovementImportService movementImportService;

    @Inject
    private SiteService siteService;

    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "readImport", summary = "Make the dry run of a CSV or XLSX file", description = """
            The names in the header identify the columns.

            `notes` explains how the file was read. In its errors, `row` counts from the header, and `line` is the \
            row number that a spreadsheet shows.\
            """)
    @APIResponse(
            responseCode = "201",
            description = "The dry run",
            content = @Content(schema = @Schema(implementation = ImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "The file is recorded",
            content = @Content(schema = @Schema(implementation = ImportReceipt.class)))
    public Response read(
            @Parameter(
                            description =
                                    "ship, receive, sell, return, release, pack, or step for the business steps of packs")
                    @QueryParam("act")
                    @Nullable
                    String act,
            @Parameter(description = "The time zone of times without an offset; by default your organisation's")
                    @QueryParam("zone")
                    @Nullable
                    String zone,
            @Parameter(description = "With act=step: the name or label of the step, for rows that name none")
                    @QueryParam("step")
                    @Nullable
                    String step,
            @BeanParam ImportArchiveParameter archive,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        Optional<ZoneId> known = zone == null || zone.isBlank()
                ? siteService.zone()
                : Optional.of(DateTimeInput.zone(zone)
                        .orElseThrow(() -> RequestValidation.refuse(
                                "FIELD_FORM", Texts.in(Language.ENGLISH).say("table.zone-unknown"))));
        ImportResult outcome = movementImportService.read(
                archive.in(MovementImporter.options(Optional.ofNullable(act).orElse(""), known)
                        .with(MovementImporter.STEP, Optional.ofNullable(step).orElse(""))),
                file,
                columns.choices());
        return outcome instanceof ImportResult.Preview run
                ? Response.created(address(run.file().id()))
                        .entity(ImportDryRun.of(run))
                        .build()
                : answer(outcome);
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "getImport", summary = "Get a file's rows and faults")
    @APIResponse(
            responseCode = "200",
            description = "The dry run",
            content = @Content(schema = @Schema(implementation = ImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "The file is recorded",
            content = @Content(schema = @Schema(implementation = ImportReceipt.class)))
    public Response look(@PathParam("id") String id) {
        return answer(movementImportService.look(id));
    }

    @POST
    @Path("{id}/columns")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "assignImportColumns",
            summary = "Map a file's columns to fields",
            description = "The body names each field with the number of its column, counted from 0.")
    @APIResponse(
            responseCode = "200",
            description = "The dry run",
            content = @Content(schema = @Schema(implementation = ImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "The file is recorded",
            content = @Content(schema = @Schema(implementation = ImportReceipt.class)))
    public Response map(@PathParam("id") String id, Map<String, Integer> columns) {
        return answer(movementImportService.map(id, columns));
    }

    @POST
    @Path("{id}/cells")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "changeImportCell", summary = "Change one cell")
    @APIResponse(
            responseCode = "200",
            description = "The dry run",
            content = @Content(schema = @Schema(implementation = ImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "The file is recorded",
            content = @Content(schema = @Schema(implementation = ImportReceipt.class)))
    public Response mend(@PathParam("id") String id, ImportCell cell) {
        return answer(movementImportService.mend(id, cell.row(), cell.field(), cell.value()));
    }

    @GET
    @Path("{id}/bad-rows.csv")
    @Produces("text/csv")
    @Operation(
            operationId = "getBadImportRows",
            summary = "Get the rows with faults",
            description = "After the commit, these are the rows that were left out.")
    @APIResponse(
            responseCode = "200",
            description = "OK",
            content = @Content(mediaType = "text/csv", schema = @Schema(implementation = String.class)))
    public InputStream badRows(@PathParam("id") String id) {
        return movementImportService.badRows(id).orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("{id}/commits")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "commitImport", summary = "Record a file's rows")
    @APIResponse(
            responseCode = "200",
            description = "The dry run",
            content = @Content(schema = @Schema(implementation = ImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "The file is recorded",
            content = @Content(schema = @Schema(implementation = ImportReceipt.class)))
    public Response commit(@PathParam("id") String id, ImportCommit request) {
        return answer(movementImportService.commit(id, request.leaveOut().orElse(false), ROWS_AT_ONCE_MAX));
    }

    private static Response answer(ImportResult outcome) {
        return switch (outcome) {
            case ImportResult.Preview run -> Response.ok(ImportDryRun.of(run)).build();
            case ImportResult.Receipt receipt ->
                Response.accepted(new ImportReceipt(
                                receipt.file().id(),
                                receipt.file().options().text(MovementImporter.ACT),
                                receipt.file().fileHash(),
                                receipt.file().recorded(),
                                receipt.again(),
                                receipt.file().submissions(),
                                Optional.of(receipt.file().job()).filter(job -> !receipt.isRecorded()),
                                RestResponses.unlessEmpty(receipt.findings().stream()
                                        .map(finding -> IndustryPackFindingResponse.of(finding, Language.ENGLISH))
                                        .toList())))
                        .location(address(receipt.file().id()))
                        .build();
            case ImportResult.Unknown unknown -> throw RequestValidation.notFound();
            case ImportResult.Refused(FieldFault not) -> RestResponses.notImported(not.code(), not.why());
        };
    }

    private static URI address(String id) {
        return URI.create("/api/v1/imports/" + id);
    }
}
