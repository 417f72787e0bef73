package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.TranslationImporter;
import com.jitrace.app.goods.translation.PhraseTranslationService;
import com.jitrace.app.goods.translation.TranslatedBrandText;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.PagedRows;
import com.jitrace.app.table.FieldFault;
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
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The signed-in brand's translations of its own texts. */
@Path("translations")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class TranslationsResource {
    public record TranslatedText(
            @Schema(description = "A text of a label, passport, campaign or recall, exactly as it is stored")
            String original,

            @Schema(description = "A tag like fr, pt-BR or zh-CN")
            String language,

            @Schema(description = "An empty one removes the stored one")
            String translation) {}

    @Inject
    private PhraseTranslationService phraseTranslationService;

    @Inject
    private DirectImportService directImportService;

    @GET
    @Operation(operationId = "listTranslations", summary = "List translations of the brand's texts")
    @APIResponseSchema(value = TranslatedText[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                PagedRows.ROWS_MAX,
                offset -> phraseTranslationService
                        .page(ListQuery.skipping(offset))
                        .rows(),
                one -> new TranslatedText(one.original(), one.language(), one.translation()));
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @Operation(operationId = "writeTranslation", summary = "Translate one of the brand's texts")
    public void write(TranslatedText text) {
        List<FieldFault> faults = phraseTranslationService.keep(
                new TranslatedBrandText(text.original(), text.language(), text.translation()));
        if (!faults.isEmpty()) {
            throw new WebApplicationException(ListChangeResponse.refused(faults));
        }
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importTranslations",
            summary = "Import translations from CSV or XLSX",
            description =
                    "A row has a language, and either gtin, name, description and signs, or original and translation.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(@BeanParam ImportColumnParameters columns, byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(TranslationImporter.KIND, ImportOptions.NONE), file, Integer.MAX_VALUE));
    }
}
