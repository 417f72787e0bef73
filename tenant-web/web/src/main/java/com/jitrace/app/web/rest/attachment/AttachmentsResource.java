package com.jitrace.app.web.rest.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.supply.attachment.AttachmentAccess;
import com.jitrace.app.supply.attachment.AttachmentImporter;
import com.jitrace.app.supply.attachment.AttachmentReader;
import com.jitrace.app.supply.attachment.AttachmentRequest;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.table.SaveResult;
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
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Files on items, lots and heats. */
@Path("attachments")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER})
public class AttachmentsResource {
    private static final int ROWS_MAX = 500;

    @Schema(description = "Name codes, a heat or a lot")
    public record AttachmentBody(
            @Schema(description = "From /attachments/kinds") String kind,
            @Schema(description = "From POST /partfiles") String sha256,
            @Schema(description = "Of the file") Optional<String> name,
            @Schema(description = "Up to 1,000") Optional<List<String>> codes,

            @Schema(description = "The lot in the supplier's records of parts")
            Optional<String> heat,

            @Schema(description = "For the brand: the party or name of the heat's maker")
            Optional<String> supplier,

            Optional<String> lot,

            @Schema(description = "If several products have a lot with this label")
            Optional<String> gtin,

            @Schema(description = AttachmentSheetParameters.PARTY)
            Optional<String> party) {}

    public record AttachmentKindAnswer(
            String id,
            String label,
            String brand,

            @Schema(description = "The organisation's own party for this brand")
            String party) {}

    @Inject
    private AttachmentService attachmentService;

    @Inject
    private AttachmentReader attachmentReader;

    @Inject
    private AttachmentAccess access;

    @Inject
    private DirectImportService directImportService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.AUDITOR})
    @Operation(
            operationId = "listAttachments",
            summary = "List attached files",
            description =
                    "Newest first, with the withdrawn ones. A supplier gets those that it attached, and the certificates of its shipped records.")
    @APIResponseSchema(value = AttachmentResponse[].class, responseCode = "200")
    public Response list(
            @QueryParam("party") @DefaultValue("") @Parameter(description = AttachmentSheetParameters.PARTY)
                    String party,
            @BeanParam PageParameters slice) {
        return slice.list(
                ROWS_MAX,
                offset -> attachmentReader
                        .page(new PartyId(party), new ListQuery("", "", false, 1, ROWS_MAX, offset))
                        .rows(),
                AttachmentResponse::of);
    }

    @GET
    @Path("kinds")
    @Operation(operationId = "listAttachmentKinds", summary = "List the kinds of files that brands take")
    public List<AttachmentKindAnswer> kinds() {
        return access.scopes().stream()
                .flatMap(scope -> scope.kinds().open().stream()
                        .map(id -> new AttachmentKindAnswer(
                                id,
                                scope.kinds().label(id).english(),
                                scope.brandName(),
                                scope.party().id().value())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "attachFile",
            summary = "Attach a file to items, a lot or a heat",
            description = "A repetition adds nothing.")
    @RequestBody(content = @Content(example = """
            {"kind": "en10204", "sha256": "4db1fc615cf473bc37dfc807977633aceb8cd7fb0c833bb5d73c024907e657ba",
            "heat": "H4711"}
            """))
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response attach(AttachmentBody body) {
        if (Stream.of(body.codes(), body.heat(), body.lot())
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            return ListChangeResponse.of(SaveResult.NotStored.of("codes", "attachment.no-subject"));
        }
        return ListChangeResponse.of(attachmentService.attach(
                new PartyId(body.party().orElse("")),
                new AttachmentRequest(
                        0,
                        body.kind(),
                        body.sha256(),
                        body.name().orElse(""),
                        body.codes().orElse(List.of()),
                        body.gtin().orElse(""),
                        body.lot().orElse(""),
                        body.heat().orElse(""),
                        body.supplier().orElse(""))));
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "importAttachments", summary = "Attach the files that a sheet names", description = """
            The columns are file, kind, code, heat, supplier, lot and gtin.

            | column | content |
            |---|---|
            | `file` | a name in the ZIP file, or the SHA-256 of an uploaded file |
            | `kind` | its id or label; if it is empty, the kind chosen in the form |
            | `code`, `heat`, `lot` | what the file belongs to; the first of these that is filled in counts |
            | `supplier` | for a brand: the heat's maker. It may be empty if only one supplier's parts have the heat \
            |
            | `gtin` | the lot's product |

            A `lot` means a heat if the row has a `supplier`, or if its sender may not release goods.

            The sheet of [parts' records](/manual/docs/trace/parts.md) takes a ZIP file in the same way: its column \
            `certificate` then has file names. The brand gets these certificates when the parts are shipped.\
            """)
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(
            @BeanParam AttachmentSheetParameters said,
            @BeanParam ImportArchiveParameter archive,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(AttachmentImporter.KIND, archive.in(said.options())), file, Integer.MAX_VALUE));
    }

    @DELETE
    @Path("{id}")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "withdrawAttachment", summary = "Withdraw an attached file")
    public void withdraw(@PathParam("id") String id) {
        if (!attachmentService.withdraw(id)) {
            throw RequestValidation.notFound();
        }
    }
}
