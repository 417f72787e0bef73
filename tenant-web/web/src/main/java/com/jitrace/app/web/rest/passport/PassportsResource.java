package com.jitrace.app.web.rest.passport;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.format.PassportImportFile;
import com.jitrace.app.passport.reading.EditablePassport;
import com.jitrace.app.passport.reading.EuRegistryFileService;
import com.jitrace.app.passport.reading.PassportListService;
import com.jitrace.app.passport.version.PassportDraft;
import com.jitrace.app.passport.writing.PassportImporter;
import com.jitrace.app.passport.writing.PassportResult;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import com.jitrace.spi.PassportField;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The passports of the signed-in brand. */
@Path("passports")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PassportsResource {
    static final String SUBJECT = "A GTIN, a code, a serial, or a GS1 Digital Link like /01/{gtin}/10/{lot}";
    static final String PACK = "Needed when several packs with a passport are on";

    public record PassportRequest(
            @Schema(description = SUBJECT) String subject,
            @Schema(description = PACK) Optional<String> pack,

            @Schema(description = "By the ids of fields. One that is left out stays; an empty one is removed")
            Optional<Map<String, String>> values,

            @Schema(description = "true ends the passport, false takes that back")
            Optional<Boolean> archived) {}

    public record PassportsWritten(
            int versions,
            List<Long> submissions,
            Optional<List<FileReadingRemarkResponse>> notes,

            @Schema(description = "Places in the document whose values were not taken")
            Optional<List<String>> unused,

            @Schema(description = "Writes the versions when there are more than 500; submissions is then empty")
            Optional<String> job) {}

    public record PassportSummary(
            String gtin,
            String granularity,

            @Schema(description = "A lot's label or an item like 7F3KQ/12; empty for a model")
            String of,

            long writtenAt,

            @Schema(description = "PENDING, FINAL or REFUSED; DRAFT in the list of drafts")
            String state,

            boolean archived,

            @Schema(description = "How many required fields have no value")
            Optional<Integer> missing,

            @Schema(description = "The partner that wrote the newest version")
            Optional<String> writtenBy) {
        static PassportSummary of(PassportListService.PassportRow row, Map<String, Integer> missing) {
            return new PassportSummary(
                    row.gtin(),
                    row.granularity().id(),
                    row.qualifier(),
                    row.writtenAt(),
                    row.state(),
                    row.archived(),
                    Optional.ofNullable(missing.get(row.key())),
                    Optional.of(row.writtenBy()).filter(party -> !party.isEmpty()));
        }
    }

    public record OwnPassportAnswer(
            Map<String, String> values,

            @Schema(description = "From its model and its lot")
            Map<String, String> inherited,

            @Schema(description = "Required fields without a value")
            List<String> missing,

            boolean pending,
            boolean archived,

            @Schema(description = "Changes that are not published")
            Optional<Map<String, String>> draft) {}

    public record PassportFieldAnswer(
            String pack,
            String id,
            String label,
            String access,
            String path,
            String basis,
            Optional<String> unit,
            List<String> choices,
            List<String> requiredFor) {
        static PassportFieldAnswer of(DeclaredPassport declared, PassportField field) {
            return new PassportFieldAnswer(
                    declared.pack().id(),
                    field.id(),
                    declared.worded(field).label(Locale.ENGLISH),
                    field.access().name(),
                    field.path(),
                    field.basis(),
                    field.attribute().unit().map(unit -> unit.code()),
                    declared.worded(field).choices(),
                    field.requiredFor().stream().sorted().toList());
        }
    }

    public record RegistryFileRequest(
            @Schema(description = "Up to 100") List<String> subjects) {}

    /** Describes what the domain writes, for the console's download too. */
    public record RegistryEntry(
            String digitalProductPassportId,
            String uniqueProductIdentifier,
            String granularity,
            String uniqueEconomicOperatorIdentifier,
            String dppApiEndpoint,
            String modelIdentifier,
            Optional<String> batchIdentifier) {}

    @Inject
    private DirectImportService directImportService;

    @Inject
    private PassportService passportService;

    @Inject
    private PassportListService passportListService;

    @Inject
    private EuRegistryFileService euRegistryFileService;

    @Inject
    private DppPassportReader dppPassportReader;

    @GET
    @Operation(operationId = "listPassports", summary = "List passports", description = "Newest first.")
    @APIResponseSchema(value = PassportSummary[].class, responseCode = "200")
    public Response all(
            @Parameter(description = "Part of a product's name or GTIN") @QueryParam("q") @DefaultValue("") String text,
            @BeanParam PageParameters slice) {
        List<PassportListService.PassportRow> rows = slice.read(
                PassportListService.ROWS_MAX,
                offset -> passportListService
                        .page(new ListQuery(text, "", false, 1, PassportListService.ROWS_MAX, offset))
                        .rows());
        Map<String, Integer> missing = passportListService.missing(rows);
        return slice.answer(
                PassportListService.ROWS_MAX,
                rows.stream().map(row -> PassportSummary.of(row, missing)).toList(),
                rows.size());
    }

    @GET
    @Path("fields")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @Operation(operationId = "listPassportFields", summary = "List the fields of passports")
    public List<PassportFieldAnswer> fields() {
        return passportService.types().stream()
                .flatMap(declared ->
                        declared.type().fields().stream().map(field -> PassportFieldAnswer.of(declared, field)))
                .toList();
    }

    @GET
    @Path("values")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @Operation(operationId = "getPassportValues", summary = "Get all values of a passport")
    public OwnPassportAnswer values(
            @Parameter(required = true, description = SUBJECT) @QueryParam("subject") @DefaultValue("")
                    String subject) {
        EditablePassport passport = passportListService.find(subject, "").orElseThrow(RequestValidation::notFound);
        return new OwnPassportAnswer(
                passport.own(),
                passport.inherited(),
                passport.missing().stream().map(PassportField::id).toList(),
                passport.pending(),
                passport.archived(),
                passport.draft().map(PassportDraft::values));
    }

    @GET
    @Path("document")
    @Operation(
            operationId = "getPassportDocument",
            summary = "Get a passport with all closed fields",
            description = """
            With versions that are not final yet.

            For a battery, `representation` can be `openepcis`, `batterypass-1.3`, or `batterypass-1.2-` followed by \
            `general`, `labels`, `carbon`, `materials`, `circularity`, `due-diligence` or `performance`.\
            """)
    @APIResponse(
            responseCode = "200",
            description = "The passport",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(type = SchemaType.OBJECT, description = DppPassportReader.CONTENT)))
    public Response document(
            @Parameter(required = true, description = SUBJECT) @QueryParam("subject") @DefaultValue("") String subject,
            @Parameter(description = DppPassportReader.FORMS) @QueryParam("representation") @Nullable
                    String representation) {
        return dppPassportReader.answer(
                passportListService
                        .find(subject, "")
                        .flatMap(EditablePassport::passport)
                        .orElseThrow(RequestValidation::notFound),
                representation);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @Operation(operationId = "writePassport", summary = "Write a passport's next version", description = """
            - An omitted field keeps its value, and an empty one is cleared. `GET /passports/fields` lists the \
            fields.
            - Values that do not fit together stop a form or a draft. A request or a file gets a note, because it \
            may change them one after the other. A value 100 times beyond its bounds is always refused, such as 500 \
            kWh for 14 Ah at 36 V.
            - `"archived": true` (*End this passport*) ends the passport of that model, lot or item. It stays \
            readable, but cannot be changed until you undo this.\
            """)
    @RequestBody(content = @Content(example = """
            {"subject": "04012345000016", "values": {"category": "LMTBattery", "mass": "3.9"}}
            """))
    @APIResponseSchema(value = PassportsWritten.class, responseCode = "202")
    @APIResponse(
            responseCode = "200",
            description = "Nothing differed, or a partner has written it",
            content =
                    @Content(mediaType = "application/json", schema = @Schema(implementation = PassportsWritten.class)))
    public Response write(PassportRequest request) {
        return answer(passportService.write(
                request.pack().orElse(""),
                new PassportChange(0, request.subject(), request.values().orElse(Map.of()), request.archived()),
                Language.ENGLISH));
    }

    @POST
    @Path("imports")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @Consumes({
        "text/csv",
        RequestValidation.WORKBOOK,
        RequestValidation.BINARY_WORKBOOK,
        "application/ld+json",
        "application/json"
    })
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "importPassports", summary = "Import passports from CSV, XLSX or JSON", description = """
            A table has the columns gtin, lot, code and the fields' ids. JSON is one passport of EN 18223.

            - **CSV or XLSX**: a header may also be a field's label. An empty cell changes nothing. A row without a \
            code or serial applies to its whole lot or model, with a note.
            - **JSON**: one passport of up to 2 MiB in either form of EN 18223, or as JSON-LD. `?subject=` replaces \
            the document's identifier. If a value has translations, the English one is used. Values that match no \
            field are skipped, and the response lists up to 300 of them. kW, Wh, g, mAh and mΩ are converted; any \
            other unit must match the field's.\
            """)
    @APIResponseSchema(value = PassportsWritten.class, responseCode = "202")
    @APIResponse(
            responseCode = "200",
            description = "Nothing differed, or a partner has written it",
            content =
                    @Content(mediaType = "application/json", schema = @Schema(implementation = PassportsWritten.class)))
    public Response take(
            byte[] file,
            @BeanParam ImportColumnParameters columns,
            @Parameter(description = "Replaces the subject that a JSON document names")
                    @QueryParam("subject")
                    @DefaultValue("")
                    String subject,
            @Parameter(description = PACK) @QueryParam("pack") @DefaultValue("") String pack) {
        DirectImportService.Imported imported = directImportService.take(
                columns.in(PassportImporter.KIND, PassportImporter.options(pack, subject, Language.ENGLISH)),
                file,
                PassportImporter.PORTION_ROWS_MAX);
        return switch (imported.outcome()) {
            case SaveResult.NotStored not ->
                ListChangeResponse.refused(
                        PassportImportFile.isDocument(file)
                                ? not.faults().stream()
                                        .map(fault -> fault.inLine(0))
                                        .toList()
                                : not.faults());
            case SaveResult.Stored stored ->
                answer(
                        stored.added() + stored.changed(),
                        stored.submissions(),
                        imported.check().notes(),
                        imported.job());
        };
    }

    @POST
    @Path("registry-files")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "makeRegistryFile", summary = "Make a file for the EU's registry")
    @APIResponseSchema(value = RegistryEntry[].class, responseCode = "200")
    public Response registryFile(RegistryFileRequest request) {
        return switch (euRegistryFileService.make(request.subjects())) {
            case EuRegistryFileService.RegistryFile file ->
                Response.ok(file.entries()).build();
            case EuRegistryFileService.NoRegistryFile none -> ListChangeResponse.refused(none.faults());
        };
    }

    static Response answer(PassportResult outcome) {
        return switch (outcome) {
            case PassportResult.Drafted drafted ->
                Response.ok(PassportDraftsResource.DraftSaved.of(drafted)).build();
            case PassportResult.NotWritten not -> ListChangeResponse.refused(not.faults());
            case PassportResult.Written written ->
                answer(
                        written.versions(),
                        written.submission().stream().toList(),
                        written.warnings(),
                        Optional.empty());
        };
    }

    private static Response answer(
            int versions, List<Long> submissions, List<LocalisableMessage> notes, Optional<String> job) {
        Predicate<LocalisableMessage> unused = note -> note.key().equals(PassportImportFile.UNUSED);
        PassportsWritten body = new PassportsWritten(
                versions,
                submissions,
                FileReadingRemarkResponse.of(
                        notes.stream().filter(unused.negate()).toList()),
                RestResponses.unlessEmpty(notes.stream()
                        .filter(unused)
                        .map(note -> note.arguments().getFirst())
                        .toList()),
                job);
        if (job.isPresent()) {
            return RestResponses.started(body, job.get());
        }
        return submissions.isEmpty() ? Response.ok(body).build() : RestResponses.accepted(body, submissions.getFirst());
    }
}
