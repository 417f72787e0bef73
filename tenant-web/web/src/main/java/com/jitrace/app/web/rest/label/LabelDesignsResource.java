package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelDesignService;
import com.jitrace.app.goods.label.LabelPaper;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.LabelPrintCheck;
import com.jitrace.app.goods.label.Symbology;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.FileReadingRemarkResponse;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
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
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The label designs of the signed-in brand. */
@Path("label-designs")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LabelDesignsResource {
    @Schema(description = "What is left out is as in the standard design")
    @AcceptsFieldsOf(LabelDesignAnswer.class)
    public record LabelDesignRequest(
            @Schema(description = "Of the design that it replaces")
            Optional<String> id,

            String name,
            Optional<LabelPaper> stock,

            @Schema(description = "Of a roll's label, in millimetres")
            Optional<Integer> width,

            Optional<Integer> height,
            @Schema(description = "203 or 300") Optional<Integer> dpi,

            @Schema(description = "QR_HIDDEN makes a second label, for under a cap or seal")
            Optional<Symbology> symbol,

            Optional<List<LabelDesign.LabelPart>> parts,
            Optional<String> english,
            Optional<String> chinese,

            @Schema(description = "A tag like fr, for the words in english, the captions and the product's name")
            Optional<String> language) {
        LabelDesign design() {
            LabelDesign usual = LabelDesign.STANDARD;
            return new LabelDesign(
                            name,
                            stock.orElse(usual.stock()),
                            width.orElse(usual.width()),
                            height.orElse(usual.height()),
                            dpi.orElse(usual.dpi()),
                            symbol.orElse(usual.symbol()),
                            parts.map(Set::copyOf).orElse(usual.parts()),
                            english.orElse(usual.english()),
                            chinese.orElse(language.isPresent() && english.isPresent() ? "" : usual.chinese()))
                    .in(language.map(RequestValidation::languageTag).map(Language::new));
        }
    }

    public record LabelDesignAnswer(
            String id,
            String name,
            LabelPaper stock,

            @Schema(description = "Of a roll's label, in millimetres like the height; not used for sheets")
            int width,

            int height,
            int dpi,
            Symbology symbol,
            List<LabelDesign.LabelPart> parts,
            String english,
            String chinese,
            Optional<String> language,

            @Schema(description = "Warnings, in the answer to saving it")
            Optional<List<FileReadingRemarkResponse>> notes) {
        static LabelDesignAnswer of(LabelDesignService.Saved saved, List<LocalisableMessage> warnings) {
            LabelDesign design = saved.design();
            return new LabelDesignAnswer(
                    saved.id(),
                    design.name(),
                    design.stock(),
                    design.width(),
                    design.height(),
                    design.dpi(),
                    design.symbol(),
                    design.parts().stream().sorted().toList(),
                    design.english(),
                    design.chinese(),
                    design.language().map(Language::tag),
                    FileReadingRemarkResponse.of(warnings));
        }
    }

    @Inject
    private LabelDesignService labelDesignService;

    @Inject
    private LabelPreviewService labelPreviewService;

    @GET
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "listLabelDesigns", summary = "List label designs")
    public List<LabelDesignAnswer> all() {
        return labelDesignService.all().stream()
                .map(saved -> LabelDesignAnswer.of(saved, List.of()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "saveLabelDesign", summary = "Add or replace a label design")
    @APIResponseSchema(value = LabelDesignAnswer.class, responseCode = "200")
    public Response save(LabelDesignRequest request) {
        return switch (labelDesignService.save(request.id().orElse(""), request.design())) {
            case LabelDesignService.Saved saved ->
                Response.ok(LabelDesignAnswer.of(
                                saved,
                                labelPreviewService.ofSample(saved.design()).warnings()))
                        .build();
            case LabelDesignService.NotSaved not -> ListChangeResponse.refused(not.faults());
        };
    }

    @DELETE
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "deleteLabelDesign", summary = "Delete a label design")
    public void delete(@PathParam("id") String id) {
        if (!labelDesignService.delete(id)) {
            throw RequestValidation.notFound();
        }
    }

    @GET
    @Path("{id}/preview")
    @Produces("*/*")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "previewLabelDesign", summary = "Draw a label with a sample code")
    @APIResponse(responseCode = "200", description = "The drawing", content = @Content(mediaType = "image/svg+xml"))
    @APIResponse(responseCode = "422", ref = "Refused")
    public Response preview(
            @PathParam("id") String id,
            @Parameter(description = "With the product of this batch") @QueryParam("batch") @DefaultValue("")
                    String batch,
            @Parameter(description = "With this lot of that product") @QueryParam("lot") @DefaultValue("") String lot) {
        LabelDesign design = labelDesignService.find(id).orElseThrow(RequestValidation::notFound);
        return switch (batch.isEmpty()
                ? labelPreviewService.ofSample(design)
                : labelPreviewService.ofBatch(design, new BatchRef(batch), lot)) {
            case LabelPrintCheck.Printable proof ->
                Response.ok(proof.svg().getBytes(StandardCharsets.UTF_8), "image/svg+xml")
                        .build();
            case LabelPrintCheck.Unprintable not -> ListChangeResponse.refused(not.faults());
        };
    }
}
