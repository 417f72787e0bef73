package com.jitrace.app.web.rest.line;

import com.jitrace.app.goods.nfc.NfcTagService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The NFC tags of the signed-in brand's items. */
@Path("tags")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class NfcTagsResource {
    @Schema(description = "Items of a batch, counted from 0")
    @AcceptsFieldsOf(TagRangeAnswer.class)
    public record TagFileRequest(String batch, int first, int last) {}

    public record TagFileAsked(String approval) {}

    public record TagRangeAnswer(
            @Schema(description = "The job that wrote the set-up file")
            String id,

            String batch,
            int first,
            int last,

            @Schema(description = "Items that have had a valid tap")
            long tapped,

            boolean withdrawn) {}

    @Inject
    private NfcTagService nfcTagService;

    @GET
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "listTags", summary = "List the items with NFC tags", description = "Newest first.")
    @APIResponseSchema(value = TagRangeAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                NfcTagService.ROWS_MAX,
                offset -> nfcTagService
                        .page(new ListQuery("", "", false, 1, NfcTagService.ROWS_MAX, offset))
                        .rows(),
                one -> new TagRangeAnswer(
                        one.id(),
                        one.items().ref().value(),
                        one.items().first(),
                        one.items().last(),
                        one.tapped(),
                        one.withdrawn()));
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "askForTagFile", summary = "Ask for an NFC set-up file", description = """
            Another person must approve it. The file is downloaded like an export.

            **The set-up file has these columns**

            | column | content |
            |---|---|
            | `item`, `serial` | the item's index from 0, and its printed code |
            | `url` | its link, with zeros for the encrypted PICC data (`e`) and the MAC (`c`) |
            | `picc_data_offset`, `mac_offset` | their places in the NDEF file; the MAC's input starts at the MAC |
            | `ndef_file` | the content of file 02, in hex |
            | `file_settings` | the data of `ChangeFileSettings` for that file, in hex |
            | `key0` to `key4` | AES-128 keys: master, SDM file read, SDM meta read, and two unused ones |

            The encoder writes the tag's file 02, sets that file's `file_settings`, and replaces all five keys, the \
            master key last. The chip stays in AES mode. Its other mode (LRP), encrypted file data and the tamper \
            loop are not supported.

                key n = first 16 bytes of HMAC-SHA-256(K_tag, ASCII code ‖ " key " ‖ decimal n)

            `K_tag` comes from the [batch's key](/manual/docs/spec/codes.md#keys), so the keys need no backup of \
            their own.\
            """)
    @APIResponseSchema(value = TagFileAsked.class, responseCode = "202")
    public Response ask(TagFileRequest request) {
        return switch (nfcTagService.ask(
                new GoodsSelection.Range(new BatchRef(request.batch()), request.first(), request.last()))) {
            case NfcTagService.Asked asked ->
                Response.accepted(new TagFileAsked(asked.approval()))
                        .location(URI.create("/api/v1/approvals/" + asked.approval()))
                        .build();
            case NfcTagService.NotAsked not ->
                RestResponses.refused(
                        "NOT_ASKED", "Nothing was asked for", List.of(RestResponses.Fault.of("", not.refusal())));
        };
    }

    @DELETE
    @Path("{id}")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "withdrawTags", summary = "Stop checking these tags")
    public void withdraw(@PathParam("id") String id) {
        if (!nfcTagService.withdraw(id)) {
            throw RequestValidation.notFound();
        }
    }
}
