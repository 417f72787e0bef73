package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** Takes the sheets that a supplier sends with the link of an order. */
@ApplicationScoped
@Allowed(Role.BRAND_USER)
public class SupplierSheetUploadService {
    /** Leaves room for replacements of refused parts. */
    private static final int PIECES_PER_ORDERED_MAX = 2;

    /** @param notes of a sheet that was stored */
    public record Upload(SaveResult outcome, List<LocalisableMessage> notes) {}

    private final SupplierUploadLinkService supplierUploadLinkService;
    private final UploadedZipService uploadedZipService;
    private final DirectImportService directImportService;

    @Inject
    SupplierSheetUploadService(
            SupplierUploadLinkService supplierUploadLinkService,
            UploadedZipService uploadedZipService,
            DirectImportService directImportService) {
        this.supplierUploadLinkService = supplierUploadLinkService;
        this.uploadedZipService = uploadedZipService;
        this.directImportService = directImportService;
    }

    /**
     * @param link opened in this request
     * @param archive the ZIP file with the certificates
     */
    public Upload upload(SupplierUploadLinkService.OpenLink link, byte[] sheet, Optional<InputStream> archive) {
        if (!supplierUploadLinkService.countUpload(link)) {
            return new Upload(SaveResult.NotStored.of("", "sheet.link-ended"), List.of());
        }
        PartOrder.Key key = link.order().key();
        ImportOptions options = SupplierSheetImporter.options(
                key.party(), key.product(), key.number(), (long) link.order().pieces() * PIECES_PER_ORDERED_MAX);
        return archive.map(uploadedZipService::upload)
                .map(outcome -> switch (outcome) {
                    case UploadedZipService.Stored stored -> take(sheet, options.with(UploadedZip.OPTION, stored.id()));
                    case UploadedZipService.Refused refused ->
                        new Upload(new SaveResult.NotStored(List.of(new FieldFault(0, "", refused.why()))), List.of());
                })
                .orElseGet(() -> take(sheet, options));
    }

    private Upload take(byte[] sheet, ImportOptions options) {
        DirectImportService.Imported imported = directImportService.take(
                new DirectImportService.FileRequest(SupplierSheetImporter.KIND, options, NamedColumnChoices.NONE),
                sheet,
                Integer.MAX_VALUE);
        return new Upload(imported.outcome(), imported.check().notes());
    }
}
