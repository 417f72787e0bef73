package com.jitrace.app.web.rest.dryrun;

import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.catalogue.CatalogueImporter;
import com.jitrace.app.goods.catalogue.TranslationImporter;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.governance.tier.PartnerImporter;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.site.SiteImporter;
import com.jitrace.app.passport.writing.PassportImporter;
import com.jitrace.app.supply.attachment.AttachmentImporter;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.ImportArchiveParameter;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.attachment.AttachmentSheetParameters;
import com.jitrace.app.web.rest.catalogue.ProductsResource;
import com.jitrace.app.web.rest.code.SerialParameters;
import com.jitrace.app.web.rest.label.LabelOptions;
import com.jitrace.app.web.rest.line.LinePlaceParameters;
import com.jitrace.app.web.rest.part.SupplierSheetParameters;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Dry runs of the imports that record at once, with the same parameters. They have paths of their own, because a misspelt flag would be ignored and record the file. */
@Path("dry-runs")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ImportDryRunsResource {
    @Inject
    private DirectImportService directImportService;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @POST
    @Path("products")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryCatalogueFile", summary = "Try a catalogue")
    public ImportDryRunResponse products(
            @Context HttpHeaders headers, @BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(CatalogueImporter.KIND, ImportOptions.NONE), ProductsResource.inUtf8(headers, file));
    }

    @POST
    @Path("code-orders")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "tryCodeOrder", summary = "Try an order for several products")
    public ImportDryRunResponse codes(
            @BeanParam LabelOptions labels, @BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(CodeOrderImporter.KIND, labels.options()), file);
    }

    @POST
    @Path("lots")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryLotFile", summary = "Try a file of lots")
    public ImportDryRunResponse lots(@BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(LotImporter.KIND, ImportOptions.NONE), file);
    }

    @POST
    @Path("translations")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CATALOGUE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryTranslationFile", summary = "Try a file of translations")
    public ImportDryRunResponse translations(@BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(TranslationImporter.KIND, ImportOptions.NONE), file);
    }

    @POST
    @Path("sites")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "trySiteFile", summary = "Try a file of sites")
    public ImportDryRunResponse sites(@BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(SiteImporter.KIND, ImportOptions.NONE), file);
    }

    @POST
    @Path("tiers")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryPartnerFile", summary = "Try a file of partners")
    public ImportDryRunResponse tiers(
            @QueryParam("under") @DefaultValue("") String under,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return answer(columns.in(PartnerImporter.KIND, ImportOptions.of(PartnerImporter.UNDER, under)), file);
    }

    @POST
    @Path("packing-files")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryLineFile", summary = "Try a line's file")
    public ImportDryRunResponse packing(
            @BeanParam LinePlaceParameters place, @BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(PackingLineImporter.KIND, place.options(lastUserPlaceService)), file);
    }

    @POST
    @Path("passports")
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
    @Operation(operationId = "tryPassportFile", summary = "Try a file of passports")
    public ImportDryRunResponse passports(
            @QueryParam("subject") @DefaultValue("") String subject,
            @QueryParam("pack") @DefaultValue("") String pack,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return answer(
                columns.in(PassportImporter.KIND, PassportImporter.options(pack, subject, Language.ENGLISH)), file);
    }

    @POST
    @Path("waste-files")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryWasteFile", summary = "Try a file of wasted labels")
    public ImportDryRunResponse waste(
            @QueryParam("order") @DefaultValue("") String order,
            @QueryParam("printed") @DefaultValue("") String printed,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return answer(columns.in(WastedLabelImporter.KIND, WastedLabelImporter.options(order, printed)), file);
    }

    @POST
    @Path("adoptions")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "trySerialFile", summary = "Try a file of serials")
    public ImportDryRunResponse serials(
            @BeanParam SerialParameters said, @BeanParam ImportColumnParameters columns, byte[] file) {
        return answer(columns.in(SerialImporter.KIND, said.options()), file);
    }

    @POST
    @Path("attachments")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "tryAttachmentFile", summary = "Try a sheet of files")
    public ImportDryRunResponse attachments(
            @BeanParam AttachmentSheetParameters said,
            @BeanParam ImportArchiveParameter archive,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return answer(columns.in(AttachmentImporter.KIND, archive.in(said.options())), file);
    }

    @POST
    @Path("supplier-sheets")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "trySupplierSheet", summary = "Try a supplier's sheet")
    public ImportDryRunResponse supplierSheet(
            @BeanParam SupplierSheetParameters said,
            @BeanParam ImportArchiveParameter archive,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return answer(columns.in(SupplierSheetImporter.KIND, archive.in(said.options())), file);
    }

    private ImportDryRunResponse answer(DirectImportService.FileRequest request, byte[] file) {
        return ImportDryRunResponse.of(directImportService.dryRun(
                request, file, new ImportFileCheck.Window(0, ImportDryRunResponse.ROWS_MAX)));
    }
}
