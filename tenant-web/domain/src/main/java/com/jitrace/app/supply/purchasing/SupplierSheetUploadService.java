package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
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

    public sealed interface Answer {}

    /** @param notes of a sheet that was stored */
    public record Upload(SaveResult outcome, List<LocalisableMessage> notes) implements Answer {}

    /** The sheet is kept until a job has unpacked its ZIP file; {@link #resume} goes on with it. */
    public record Waiting(String sheetId, long filesDone, long files) implements Answer {}

    private final SupplierUploadLinkService supplierUploadLinkService;
    private final UploadedZipService uploadedZipService;
    private final DirectImportService directImportService;
    private final FileImportService fileImportService;
    private final FileUploadService fileUploadService;

    @Inject
    SupplierSheetUploadService(
            SupplierUploadLinkService supplierUploadLinkService,
            UploadedZipService uploadedZipService,
            DirectImportService directImportService,
            FileImportService fileImportService,
            FileUploadService fileUploadService) {
        this.fileImportService = fileImportService;
        this.fileUploadService = fileUploadService;
        this.supplierUploadLinkService = supplierUploadLinkService;
        this.uploadedZipService = uploadedZipService;
        this.directImportService = directImportService;
    }

    /**
     * @param link opened in this request
     * @param archive the ZIP file with the certificates
     */
    public Answer upload(SupplierUploadLinkService.OpenLink link, byte[] sheet, Optional<InputStream> archive) {
        if (!supplierUploadLinkService.countUpload(link)) {
            return new Upload(SaveResult.NotStored.of("", "sheet.link-ended"), List.of());
        }
        ImportOptions options = options(link);
        return archive.map(uploadedZipService::upload)
                .<Answer>map(outcome -> switch (outcome) {
                    case UploadedZipService.Stored stored -> take(sheet, options.with(UploadedZip.OPTION, stored.id()));
                    case UploadedZipService.Unpacking unpacking ->
                        stage(link, sheet, options.with(UploadedZip.OPTION, unpacking.id()));
                    case UploadedZipService.Refused refused -> refused(List.of(new FieldFault(0, "", refused.why())));
                })
                .orElseGet(() -> take(sheet, options));
    }

    /** Records a sheet that was {@link Waiting}, if its ZIP file is unpacked by now. Only the link of its order finds it. */
    public Answer resume(SupplierUploadLinkService.OpenLink link, String sheetId) {
        return fileImportService
                .find(sheetId)
                .filter(file -> file.kind().equals(SupplierSheetImporter.KIND))
                .filter(file -> file.options().equals(options(link).with(UploadedZip.OPTION, archiveOf(file))))
                .map(file -> uploadedZipService
                        .unpacking(archiveOf(file))
                        .<Answer>map(job -> new Waiting(sheetId, job.done(), job.total()))
                        .orElseGet(() -> commit(sheetId)))
                .orElseGet(SupplierSheetUploadService::unknownSheet);
    }

    private static String archiveOf(StagedFile file) {
        return file.options().text(UploadedZip.OPTION);
    }

    private static ImportOptions options(SupplierUploadLinkService.OpenLink link) {
        PartOrder.Key key = link.order().key();
        return SupplierSheetImporter.options(
                key.party(), key.product(), key.number(), (long) link.order().pieces() * PIECES_PER_ORDERED_MAX);
    }

    private Answer stage(SupplierUploadLinkService.OpenLink link, byte[] sheet, ImportOptions options) {
        try {
            return resume(
                    link,
                    fileUploadService.upload(SupplierSheetImporter.KIND, sheet, options, NamedColumnChoices.NONE));
        } catch (UnreadableTableException e) {
            return refused(List.of(e.fault()));
        }
    }

    private Upload commit(String sheetId) {
        return switch (fileImportService.look(sheetId, ImportFileCheck.Window.NONE)) {
            case ImportResult.Preview preview -> commit(sheetId, preview.check());
            case ImportResult.Receipt earlier -> stored(earlier.file().recorded(), 0, List.of());
            case ImportResult.Refused not -> refused(List.of(not.fault()));
            case ImportResult.Unknown unknown -> unknownSheet();
        };
    }

    private Upload commit(String sheetId, ImportFileCheck check) {
        if (!check.isGood()) {
            return refused(check.faults());
        }
        return switch (fileImportService.commit(sheetId, ImportOptions.NONE, Integer.MAX_VALUE)) {
            case ImportResult.Receipt receipt ->
                stored(check.count(RowEffect.ADD), check.count(RowEffect.CHANGE), check.notes());
            case ImportResult.Refused not -> refused(List.of(not.fault()));
            case ImportResult.Preview preview -> throw new IllegalStateException("a commit gives no preview");
            case ImportResult.Unknown unknown -> unknownSheet();
        };
    }

    private static Upload stored(int added, int changed, List<LocalisableMessage> notes) {
        return new Upload(new SaveResult.Stored(List.of(), added, changed, List.of()), notes);
    }

    private static Upload refused(List<FieldFault> faults) {
        return new Upload(new SaveResult.NotStored(faults), List.of());
    }

    private static Upload unknownSheet() {
        return new Upload(SaveResult.NotStored.of("", "import.file-gone"), List.of());
    }

    private Upload take(byte[] sheet, ImportOptions options) {
        DirectImportService.Imported imported = directImportService.take(
                new DirectImportService.FileRequest(SupplierSheetImporter.KIND, options, NamedColumnChoices.NONE),
                sheet,
                Integer.MAX_VALUE);
        return new Upload(imported.outcome(), imported.check().notes());
    }
}
