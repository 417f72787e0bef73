package com.jitrace.app.web.rest.attachment;

import com.jitrace.app.goods.media.UploadedZipEntry;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** ZIP files whose documents and pictures the cells of a sheet name. */
@Path("archives")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ZipUploadsResource {
    public record ArchiveAnswer(
            @Schema(description = "For the parameter archive of an import, within six days")
            String id,

            List<ArchivedFile> files) {}

    public record ArchiveJobAnswer(
            @Schema(description = "For the parameter archive of an import, when the job is done")
            String id,

            @Schema(description = "Its result lists the files, with their SHA-256 or why they were not stored")
            String job) {}

    public record ArchivedFile(
            String name,
            @Schema(description = "Of the stored file") Optional<String> sha256,
            @Schema(description = "Why it was not stored") Optional<String> refusal) {
        static ArchivedFile of(UploadedZipEntry entry) {
            return new ArchivedFile(
                    entry.name(),
                    Optional.of(entry.hash()).filter(hash -> !hash.isEmpty()),
                    entry.refusal().map(BilingualText::english));
        }
    }

    @Inject
    private UploadedZipService uploadedZipService;

    @POST
    @Consumes(MediaType.WILDCARD)
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 50)
    @Operation(
            operationId = "uploadArchive",
            summary = "Upload a ZIP file of documents and pictures",
            description = """
            Up to 500 files. A file that is refused stops only the rows that name it.

            - Folders, capitals and the ending may be left out, as long as only one file fits. Folders that both \
            name must agree: `H3/cert.pdf` does not find `H1/cert.pdf`.
            - Names may be in UTF-8, or as Windows writes them in western Europe (code page 850), China (GBK) and \
            Taiwan (Big5). The files that macOS and Windows add are ignored.
            - More than 100 files, or pictures of more than 50 megapixels together, are unpacked by a job, and the \
            answer is 202. Until that job is done, an import that names the archive answers 503 with `Retry-After`.
            - A ZIP file with a password is refused.\
            """)
    @APIResponseSchema(value = ArchiveAnswer.class, responseCode = "201")
    @APIResponse(
            responseCode = "202",
            description = "A job unpacks the file",
            content = @Content(schema = @Schema(implementation = ArchiveJobAnswer.class)))
    public Response upload(InputStream upload) {
        return switch (uploadedZipService.upload(upload)) {
            case UploadedZipService.Stored stored ->
                Response.status(Response.Status.CREATED)
                        .entity(new ArchiveAnswer(
                                stored.id(),
                                stored.entries().stream().map(ArchivedFile::of).toList()))
                        .build();
            case UploadedZipService.Unpacking(String id) ->
                Response.accepted(new ArchiveJobAnswer(id, id))
                        .location(URI.create("/api/v1/jobs/" + id))
                        .build();
            case UploadedZipService.Refused refused ->
                RestResponses.notImported(refused.why().key(), refused.why());
        };
    }
}
