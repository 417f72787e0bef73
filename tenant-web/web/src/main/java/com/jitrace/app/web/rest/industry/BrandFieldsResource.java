package com.jitrace.app.web.rest.industry;

import com.jitrace.app.extension.PackFieldType;
import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.extension.editing.CustomFieldInput;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.spi.Unit;
import com.jitrace.spi.packfile.FactType;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.Operand;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The fields that the signed-in brand adds without a pack. */
@Path("fields")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class BrandFieldsResource {
    public enum FieldTarget {
        PRODUCT,
        LOT
    }

    public record OwnField(
            @Schema(description = "Its values are named x.id")
            String id,

            FieldTarget target,
            PackFieldType type,
            String label,
            Optional<String> chineseLabel,
            @Schema(description = "Of a number") Optional<String> unit,
            Optional<List<String>> choices,

            @Schema(description = "Whether the consumer's page has it")
            boolean shown,

            @Schema(description = "It takes no new values") Optional<Boolean> retired) {}

    @Inject
    private PackSettingsService packSettingsService;

    @Inject
    private RuleSetDraftService drafts;

    @GET
    @Operation(operationId = "listOwnFields", summary = "List the brand's own fields")
    public List<OwnField> all() {
        PackFile file = packSettingsService.own().own().file();
        return file.fields().stream()
                .map(field -> new OwnField(
                        field.id(),
                        FieldTarget.valueOf(field.target().name()),
                        PackFieldType.valueOf(field.factType().name()),
                        field.label().in(Language.ENGLISH.locale()),
                        Optional.of(field.label().in(Language.CHINESE.locale())),
                        Optional.of(field.unit().map(Unit::symbol).orElse("")),
                        Optional.of(field.choices()),
                        file.page().contains(CustomFieldInput.fact(field.target(), "", field.id())),
                        Optional.of(field.closed())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "writeOwnField", summary = "Add or replace an own field")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response write(OwnField field) {
        return ListChangeResponse.of(drafts.saveField(new CustomFieldInput(
                field.id(),
                FieldDefinition.Target.valueOf(field.target().name()),
                "",
                FactType.valueOf(field.type().name()),
                new BilingualText(field.label(), field.chineseLabel().orElse("")),
                field.unit().orElse(""),
                field.choices().orElse(List.of()),
                false,
                field.shown(),
                field.retired().orElse(false),
                Operand.NONE,
                Operand.NONE)));
    }
}
