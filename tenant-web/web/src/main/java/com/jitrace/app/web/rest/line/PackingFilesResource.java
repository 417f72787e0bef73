package com.jitrace.app.web.rest.line;

import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The files in which a production line says what it has packed. */
@Path("packing-files")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PackingFilesResource {
    private static final int FAULTS_MAX = 100;

    public record PackingFileAnswer(
            @Schema(description = "The job that records it") String job,
            int items,
            long cases,
            long pallets,
            Optional<List<FileReadingRemarkResponse>> notes) {}

    @Inject
    private DirectImportService directImportService;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importPackingFile",
            summary = "Release and pack from a line's file",
            description =
                    "The columns are code, cap, box, case, pallet, lot, made, expires, best before and status. The labels in code, cap and box are linked, so that each finds the item. A job records all rows or none.")
    @APIResponseSchema(value = PackingFileAnswer.class, responseCode = "202")
    public Response take(
            @BeanParam LinePlaceParameters place,
            @BeanParam ImportColumnParameters columns,
            @BeanParam ResponseLanguage language,
            byte[] file) {
        DirectImportService.Imported imported = directImportService.take(
                columns.in(PackingLineImporter.KIND, place.options(lastUserPlaceService)), file, 0);
        ImportFileCheck check = imported.check();
        return imported.job()
                .map(job -> RestResponses.started(
                        new PackingFileAnswer(
                                job,
                                Integer.parseInt(check.fact(PackingLineImporter.ITEMS)),
                                Long.parseLong(check.fact(PackingLineImporter.CASES)),
                                Long.parseLong(check.fact(PackingLineImporter.PALLETS)),
                                FileReadingRemarkResponse.of(check.notes())),
                        job))
                .orElseGet(() -> RestResponses.refused(
                        "NOT_IMPORTED",
                        "Nothing was imported",
                        check.faults().stream()
                                .limit(FAULTS_MAX)
                                .map(fault -> new RestResponses.Fault(
                                        fault.line() == 0 ? "" : "row " + fault.line(),
                                        fault.code(),
                                        fault.in(Texts.in(language.chosen()))))
                                .toList()));
    }
}
