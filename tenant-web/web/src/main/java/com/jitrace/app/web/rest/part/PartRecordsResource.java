package com.jitrace.app.web.rest.part;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.supply.part.ReadingRecords;
import com.jitrace.app.supply.registration.ImportingRecords;
import com.jitrace.app.supply.registration.RegisteringParts;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.HasAlternatives;
import com.jitrace.app.web.rest.Note;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.security.operation.BodyLimit;
import com.jitrace.app.web.security.operation.NeedsScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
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
            List<Note> notes) {
        static PartImportDryRun of(ImportingRecords.DryRun run) {
            return new PartImportDryRun(
                    run.id(),
                    run.product(),
                    run.fileHash(),
                    run.rows(),
                    run.good(),
                    run.faults().size(),
                    PartRecordFault.of(run.faults(), run.lines()),
                    Note.of(run.notes()).orElse(List.of()));
        }
    }

    public record PartImportCommit(
            @Schema(description = "Skip rows with faults") Optional<Boolean> leaveOut,

            @Schema(description = "Also record values that deviate from the specification")
            Optional<Boolean> withDeviations,

            Optional<String> region,
            Optional<String> city)
            implements PlaceFields, HasAlternatives {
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
    private RegisteringParts registering;

    @Inject
    private ReadingRecords reading;

    @Inject
    private ImportingRecords importing;

    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    @Operation(operationId = "registerPart", summary = "Register a part or lot")
    @APIResponseSchema(value = PartRegistration.class, responseCode = "202")
    public Response register(PartRecordRequest request) {
        return switch (registering.register(
                request.made(), request.where(), request.withDeviations().orElse(false))) {
            case RegisteringParts.Registered registered ->
                Answers.accepted(
                        new PartRegistration(
                                List.of(registered.submission()),
                                registered.subject(),
                                registered.commitment(),
                                PartRecordFault.of(registered.deviations(), List.of())),
                        registered.submission());
            case RegisteringParts.NotRegistered not ->
                Answers.refused(
                        "NOT_REGISTERED",
                        "Nothing was registered",
                        not.faults().stream()
                                .map(fault -> Answers.Fault.of(fault.where(), fault.textKey(), fault.expected()))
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
    public List<PartRecordAnswer> records(@PathParam("ref") String ref, @PathParam("index") String index) {
        boolean item = ref.matches("[0-9A-Z]{5}") && index.matches("[0-9]{1," + INDEX_DIGITS_MAX + "}");
        if (!item) {
            throw Requests.notFound();
        }
        return reading.of(ref, Integer.parseInt(index)).stream()
                .map(PartRecordAnswer::of)
                .toList();
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", Requests.WORKBOOK})
    @NeedsScope(Scope.CAPTURE)
    @BodyLimit(mebibytes = 4)
    @Operation(
            operationId = "uploadPartRecords",
            summary = "Check a file of part records",
            description =
                    "A dry run of a CSV file or workbook (XLSX) with the columns code, serial, certificate and one for each characteristic.")
    @APIResponse(
            responseCode = "201",
            description = "Nothing is written yet",
            content = @Content(schema = @Schema(implementation = PartImportDryRun.class)))
    public Response read(byte[] file) {
        ImportingRecords.Outcome outcome = importing.read(file);
        return outcome instanceof ImportingRecords.DryRun run
                ? Response.created(URI.create("/api/v1/partrecords/imports/" + run.id()))
                        .entity(PartImportDryRun.of(run))
                        .build()
                : answer(outcome);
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
        return answer(importing.look(id));
    }

    @POST
    @Path("imports/{id}/commits")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    @Operation(operationId = "commitPartImport", summary = "Register the parts of a file")
    @APIResponse(
            responseCode = "202",
            description = "A job writes the records",
            content = @Content(schema = @Schema(implementation = PartImportReceipt.class)))
    public Response commit(@PathParam("id") String id, PartImportCommit request) {
        return answer(importing.commit(
                id,
                new ImportingRecords.Wish(
                        request.leaveOut().orElse(false),
                        request.withDeviations().orElse(false),
                        request.where())));
    }

    private static Response answer(ImportingRecords.Outcome outcome) {
        return switch (outcome) {
            case ImportingRecords.DryRun run ->
                Response.ok(PartImportDryRun.of(run)).build();
            case ImportingRecords.Receipt receipt ->
                Response.accepted(new PartImportReceipt(
                                receipt.id(), receipt.fileHash(), receipt.job(), receipt.done(), receipt.submissions()))
                        .location(URI.create("/api/v1/jobs/" + receipt.job()))
                        .build();
            case ImportingRecords.NotTaken not when not.code().equals("movements.unknown") -> throw Requests.notFound();
            case ImportingRecords.NotTaken not -> Answers.notImported(not.code(), not.why());
        };
    }
}
