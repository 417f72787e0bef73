package com.jitrace.app.web.rest.part;

import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.supply.part.PartRecordViewService;
import com.jitrace.app.supply.registration.PartRecordImporter;
import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ImportArchiveParameter;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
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
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Records with the measured values of parts; their commitments are on the chain. */
@Path("partrecords")
@Produces("application/json")
@RequestScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartRecordsResource {
    private static final int INDEX_DIGITS_MAX = 9;

    public record PartRegistration(
            List<Long> submissions,

            @Schema(description = "The item's name, or the items of the lot")
            String subject,

            @Schema(description = "Of the record, as the chain will have it")
            String commitment,

            List<PartRecordFault> deviations) {}

    public record PartImportDryRun(
            String id,
            String product,
            @Schema(description = "Of the file") String sha256,
            int rows,

            @Schema(description = "Rows that can be written, including those with deviations")
            int good,

            int faultCount,
            @Schema(description = "The first 1,000") List<PartRecordFault> faults,
            List<FileReadingRemarkResponse> notes) {
        static PartImportDryRun of(ImportResult.Preview preview) {
            ImportFileCheck check = preview.check();
            return new PartImportDryRun(
                    preview.file().id(),
                    check.fact(PartRecordImporter.PRODUCT),
                    preview.file().fileHash(),
                    check.rowCount(),
                    check.rowsToRecord(),
                    check.faults().size(),
                    PartRecordFault.of(check.faults(), check.file().table()),
                    // programs take a note for something to look at, and have the counts in other fields
                    FileReadingRemarkResponse.of(check.notes().stream()
                                    .filter(note -> !note.key().equals(PartRecordImporter.SUMMARY))
                                    .toList())
                            .orElse(List.of()));
        }
    }

    public record PartImportCommit(
            @Schema(description = "Skip rows with faults") Optional<Boolean> leaveOut,

            @Schema(description = "Also record values that deviate from the specification")
            Optional<Boolean> withDeviations,

            Optional<String> region,
            Optional<String> city)
            implements PlaceFields, RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("region") ? Set.of() : Set.of("city");
        }
    }

    public record PartImportReceipt(
            String id,
            @Schema(description = "Of the file") String sha256,

            @Schema(description = "Ask for it at /jobs/{id}")
            String job,

            @Schema(description = "Records written so far") int done,
            List<Long> submissions) {}

    @Inject
    private PartRegistrationService partRegistrationService;

    @Inject
    private PartRecordViewService partRecordViewService;

    @Inject
    private FileImportService fileImportService;

    @Inject
    private FileUploadService fileUploadService;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "registerPart", summary = "Register a part or lot")
    @APIResponseSchema(value = PartRegistration.class, responseCode = "202")
    public Response register(PartRecordRequest request) {
        return switch (partRegistrationService.register(
                request.registration(),
                request.where(),
                request.withDeviations().orElse(false))) {
            case PartRegistrationService.Registered registered ->
                RestResponses.accepted(
                        new PartRegistration(
                                List.of(registered.submission()),
                                registered.subject(),
                                registered.commitment(),
                                PartRecordFault.of(registered.deviations(), MappedTable.EMPTY.table())),
                        registered.submission());
            case PartRegistrationService.NotRegistered not ->
                RestResponses.refused(
                        "NOT_REGISTERED",
                        "Nothing was registered",
                        not.faults().stream()
                                .map(fault -> RestResponses.Fault.of(
                                        fault.field().isEmpty() ? fault.value() : fault.field(),
                                        fault.why().key(),
                                        fault.suggestion()))
                                .toList());
        };
    }

    @GET
    @Path("{ref}/{index}")
    @Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    @Operation(
            operationId = "listPartRecords",
            summary = "List the records of an item",
            description =
                    "Those that this organisation wrote or received with a shipment, newest first; an empty list when there are none.")
    public List<PartRecordResponse> records(@PathParam("ref") String ref, @PathParam("index") String index) {
        boolean item = ref.matches("[0-9A-Z]{5}") && index.matches("[0-9]{1," + INDEX_DIGITS_MAX + "}");
        if (!item) {
            throw RequestValidation.notFound();
        }
        return partRecordViewService.of(new BatchRef(ref), Integer.parseInt(index)).stream()
                .map(PartRecordResponse::of)
                .toList();
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 4)
    @Operation(
            operationId = "uploadPartRecords",
            summary = "Check a file of part records",
            description =
                    "A dry run of a CSV file or workbook (XLSX) with the columns code, serial, lot, heat, made, expires, best before, certificate and one for each characteristic.")
    @APIResponse(
            responseCode = "201",
            description = "Nothing is written yet",
            content = @Content(schema = @Schema(implementation = PartImportDryRun.class)))
    public Response read(
            @BeanParam ImportArchiveParameter archive, @BeanParam ImportColumnParameters columns, byte[] file) {
        try {
            String id = fileUploadService.upload(
                    PartRecordImporter.KIND, file, archive.in(ImportOptions.NONE), columns.choices());
            return answer(
                    fileImportService.look(id, ImportFileCheck.Window.NONE),
                    Response.created(URI.create("/api/v1/partrecords/imports/" + id)));
        } catch (UnreadableTableException e) {
            return unreadable(e.fault());
        }
    }

    @GET
    @Path("imports/{id}")
    @Operation(operationId = "getPartImport", summary = "Get the faults of a file of part records")
    @APIResponse(
            responseCode = "200",
            description = "Nothing is written yet",
            content = @Content(schema = @Schema(implementation = PartImportDryRun.class)))
    @APIResponse(
            responseCode = "202",
            description = "A job writes the records",
            content = @Content(schema = @Schema(implementation = PartImportReceipt.class)))
    public Response look(@PathParam("id") String id) {
        return answer(fileImportService.look(ofParts(id), ImportFileCheck.Window.NONE), Response.ok());
    }

    @POST
    @Path("imports/{id}/commits")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "commitPartImport", summary = "Register the parts of a file")
    @APIResponse(
            responseCode = "202",
            description = "A job writes the records",
            content = @Content(schema = @Schema(implementation = PartImportReceipt.class)))
    public Response commit(@PathParam("id") String id, PartImportCommit request) {
        ImportOptions options = ImportPlaceOption.of(request.where())
                .with(ImportOptions.LEAVE_OUT, request.leaveOut().orElse(false))
                .with(
                        PartRecordImporter.WITH_DEVIATIONS,
                        request.withDeviations().orElse(false));
        return answer(fileImportService.commit(ofParts(id), options, 0), Response.ok());
    }

    private String ofParts(String id) {
        return fileImportService
                .find(id)
                .filter(file -> file.kind().equals(PartRecordImporter.KIND))
                .orElseThrow(RequestValidation::notFound)
                .id();
    }

    private static Response unreadable(FieldFault fault) {
        return RestResponses.notImported(fault.code().startsWith("part.") ? fault.code() : "part.no-file", fault.why());
    }

    private static Response answer(ImportResult outcome, Response.ResponseBuilder ofPreview) {
        return switch (outcome) {
            case ImportResult.Preview preview ->
                preview.check()
                        .faultOfFile()
                        .map(PartRecordsResource::unreadable)
                        .orElseGet(() ->
                                ofPreview.entity(PartImportDryRun.of(preview)).build());
            case ImportResult.Receipt receipt -> {
                StagedFile file = receipt.file();
                yield RestResponses.started(
                        new PartImportReceipt(
                                file.id(), file.fileHash(), file.job(), file.recorded(), file.submissions()),
                        file.job());
            }
            case ImportResult.Refused refused ->
                RestResponses.notImported(
                        refused.fault().code(), refused.fault().why());
            case ImportResult.Unknown unknown -> throw RequestValidation.notFound();
        };
    }
}
