package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MeasurementUnitsRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Imports a supplier's own sheet of one part number, whole or not at all. The manufacturer signs, and the supplier stays the maker. */
@ApplicationScoped
public class SupplierSheetImporter implements Importer {
    public static final String KIND = "supplier.sheets";

    private static final String PARTY = "party";
    private static final String PRODUCT = "product";
    private static final String ORDER = "order";
    private static final String PIECES_MAX = "piecesMax";
    private static final int SHEET_PIECES_MAX = 100_000;

    private final UnitOfWork unitOfWork;
    private final SupplierSheetAllotmentFinder supplierSheetAllotmentFinder;
    private final SupplierSheetPlanner planner;
    private final SupplierSheetWriter writer;
    private final AttachmentService attachmentService;
    private final UploadedZipRepository uploadedZipRepository;

    @Inject
    SupplierSheetImporter(
            UnitOfWork unitOfWork,
            SupplierSheetAllotmentFinder supplierSheetAllotmentFinder,
            SupplierSheetPlanner planner,
            SupplierSheetWriter writer,
            AttachmentService attachmentService,
            UploadedZipRepository uploadedZipRepository) {
        this.unitOfWork = unitOfWork;
        this.supplierSheetAllotmentFinder = supplierSheetAllotmentFinder;
        this.planner = planner;
        this.writer = writer;
        this.attachmentService = attachmentService;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    /** @param party the supplier's */
    public static ImportOptions options(String party, String product) {
        return ImportOptions.of(PARTY, party).with(PRODUCT, product);
    }

    /** For the link of an order, whose sheets may have so many pieces together. */
    public static ImportOptions options(String party, String product, String order, long piecesMax) {
        return options(party, product).with(ORDER, order).with(PIECES_MAX, String.valueOf(piecesMax));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return MeasurementUnitsRow.intoHeader(
                ImportTableLimits.of(PartRecordFile.ROWS_MAX, SupplierSheetColumns.fields(target(options)))
                        .read(bytes));
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) throws UnreadableTableException {
        return SupplierSheetColumns.fields(target(options));
    }

    private SupplierSheetTarget target(ImportOptions options) throws UnreadableTableException {
        return supplierSheetAllotmentFinder
                .find(options.text(PARTY), options.text(PRODUCT))
                .orElseThrow(() -> new UnreadableTableException("sheet.not-authorised"));
    }

    @Override
    public boolean takesLinks(ImportOptions options) {
        return true;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        SupplierSheetTarget target = target(check.options());
        check.askAbout(ColumnHeaderDictionary.CODE);
        UploadedZip archive = UploadedZip.of(
                uploadedZipRepository, unitOfWork, check.options().text(UploadedZip.OPTION));
        List<SupplierSheetRow> rows =
                check.file().faults().isEmpty() ? new SupplierSheetRowReader(check, target, archive).read() : List.of();
        if (!rows.isEmpty()
                && !check.options().text(UploadedZip.OPTION).isEmpty()
                && rows.stream().allMatch(row -> row.fileName().isEmpty())) {
            check.fault(FieldFault.of("", "sheet.archive-unused"));
        }
        SupplierSheetPlan plan = planner.plan(check, target, check.options().text(ORDER), rows);
        if (plan.pieces() > SHEET_PIECES_MAX) {
            check.fault(FieldFault.of("", "sheet.too-many", SHEET_PIECES_MAX));
        } else if (plan.pieces() > target.codesLeft()) {
            check.fault(FieldFault.of("", "sheet.over-grant", target.codesLeft()));
        }
        check.note(LocalisableMessage.of("sheet.about", target.part().name(), target.supplierName()));
        List<SupplierSheetRow> deviating =
                plan.added().stream().filter(SupplierSheetRow::deviates).toList();
        if (!deviating.isEmpty()) {
            check.note(LocalisableMessage.of(
                    "sheet.deviating", deviating.size(), deviating.getFirst().line()));
        }
        long piecesMax = plan.order().isEmpty()
                ? Long.MAX_VALUE
                : Long.parseLong(check.options().text(PIECES_MAX));
        // the certificates go first, because a repeated sheet finds them and adds the rest
        return run ->
                attachCertificates(plan) instanceof SaveResult.NotStored not ? not : writer.write(plan, piecesMax, run);
    }

    private SaveResult attachCertificates(SupplierSheetPlan plan) {
        return plan.certificates().isEmpty()
                ? SaveResult.Stored.NOTHING
                : attachmentService.attachCertificates(plan.certificates().stream()
                        .map(one -> new AttachmentService.LateCertificate(
                                one.stored(),
                                one.row().record().certificate(),
                                one.row().fileName()))
                        .toList());
    }
}
