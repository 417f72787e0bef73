package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipRepository;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Imports a sheet of parts of one part number and issues their codes, whole or not at all. The manufacturer signs, and the supplier stays the maker. */
@ApplicationScoped
public class SupplierSheetImporter implements Importer {
    public static final String KIND = "supplier.sheets";

    private static final String PARTY = "party";
    private static final String PRODUCT = "product";
    private static final String ORDER = "order";
    private static final String PIECES_MAX = "piecesMax";
    private static final int SHEET_PIECES_MAX = 500_000;

    private final UnitOfWork unitOfWork;
    private final SupplierSheetAllotmentFinder supplierSheetAllotmentFinder;
    private final SupplierSheetPlanner planner;
    private final SupplierSheetWriter writer;
    private final AttachmentService attachmentService;
    private final CodeOrderService codeOrderService;
    private final UploadedZipRepository uploadedZipRepository;

    @Inject
    SupplierSheetImporter(
            UnitOfWork unitOfWork,
            SupplierSheetAllotmentFinder supplierSheetAllotmentFinder,
            SupplierSheetPlanner planner,
            SupplierSheetWriter writer,
            AttachmentService attachmentService,
            CodeOrderService codeOrderService,
            UploadedZipRepository uploadedZipRepository) {
        this.codeOrderService = codeOrderService;
        this.unitOfWork = unitOfWork;
        this.supplierSheetAllotmentFinder = supplierSheetAllotmentFinder;
        this.planner = planner;
        this.writer = writer;
        this.attachmentService = attachmentService;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    /** @param party the supplier's */
    public static ImportOptions options(PartyId party, String product) {
        return ImportOptions.of(PARTY, party.value()).with(PRODUCT, product);
    }

    /** For the link of an order, whose sheets may have so many pieces together. */
    public static ImportOptions options(PartyId party, ProductId product, String order, long piecesMax) {
        return options(party, product.value()).with(ORDER, order).with(PIECES_MAX, String.valueOf(piecesMax));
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
        return PartSheetColumns.readWithoutCodes(bytes, options.charset(), target(options));
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) throws UnreadableTableException {
        return PartSheetColumns.withoutCodes(target(options));
    }

    private SupplierSheetTarget target(ImportOptions options) throws UnreadableTableException {
        return supplierSheetAllotmentFinder
                .find(new PartyId(options.text(PARTY)), new ProductId(options.text(PRODUCT)))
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
        Map<Integer, PrintedSerial> marks = new HashMap<>();
        List<PartSheetRow> rows = check.file().faults().isEmpty()
                ? rows(
                        check,
                        target,
                        new PartSheetReader(
                                check, target.specification(), target.part().id(), archive),
                        marks)
                : List.of();
        if (!rows.isEmpty()
                && !check.options().text(UploadedZip.OPTION).isEmpty()
                && rows.stream().allMatch(row -> row.fileName().isEmpty())) {
            check.fault(FieldFault.of("", "sheet.archive-unused"));
        }
        SupplierSheetPlan plan = planner.plan(check, target, check.options().text(ORDER), rows, marks);
        if (plan.pieces() > SHEET_PIECES_MAX) {
            check.fault(FieldFault.of("", "sheet.too-many", SHEET_PIECES_MAX));
        } else if (plan.pieces() > target.codesLeft()) {
            check.fault(FieldFault.of("", "sheet.over-grant", target.codesLeft()));
        } else if (plan.pieces() > 0 && plan.pieces() > codeOrderService.left()) {
            check.fault(FieldFault.of("", "order.licence", codeOrderService.left()));
        }
        check.note(LocalisableMessage.of("sheet.about", target.part().name(), target.supplierName()));
        if (plan.pieces() > plan.added().size()) {
            check.note(LocalisableMessage.of(
                    "sheet.pieces", plan.pieces(), plan.added().size()));
        }
        List<PartSheetRow> deviating =
                plan.added().stream().filter(PartSheetRow::deviates).toList();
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

    /**
     * The rows without a fault that can be told apart.
     *
     * @param marks gets what the gate will scan, by line
     */
    private static List<PartSheetRow> rows(
            ImportFileCheck check,
            SupplierSheetTarget target,
            PartSheetReader reader,
            Map<Integer, PrintedSerial> marks) {
        boolean hasMarks = target.allotment().hasMarks();
        boolean hasQuantities = check.file()
                .rows()
                .anyMatch(row -> !reader.text(row, PartSheetColumns.QUANTITY).isEmpty());
        Map<Object, Integer> firstLines = new HashMap<>();
        List<PartSheetRow> rows = new ArrayList<>();
        for (FieldRow row : check.wholeRows()) {
            String serial = reader.text(row, PartSheetColumns.SERIAL);
            boolean isCounted = !reader.text(row, PartSheetColumns.QUANTITY).isEmpty();
            if (serial.isEmpty() && (hasMarks || !reader.hasLot(row))) {
                check.fault(row.fault(PartSheetColumns.SERIAL, hasMarks ? "sheet.no-mark" : "sheet.no-number"));
                continue;
            } else if (serial.isEmpty() && hasQuantities && !isCounted) {
                check.fault(row.fault(PartSheetColumns.QUANTITY, "sheet.no-quantity"));
                continue;
            }
            Optional<PrintedSerial> mark =
                    hasMarks ? SupplierLabelAdopter.readMark(row.line(), serial, check::fault) : Optional.empty();
            mark.ifPresent(one -> marks.put(row.line(), one));
            reader.read(row, mark.flatMap(PrintedSerial::number).orElse(serial)).ifPresent(read -> {
                // several rows with a quantity and no number are the boxes of their lot
                Integer first = isCounted && read.record().serial().isEmpty()
                        ? null
                        : firstLines.putIfAbsent(hasMarks ? mark : SupplierSheetRecordReader.Key.of(read), row.line());
                if (first != null) {
                    check.fault(row.fault(
                            read.hasSerial() || !isCounted ? PartSheetColumns.SERIAL : PartSheetColumns.BOX,
                            hasMarks ? "sheet.mark-twice" : "sheet.part-twice",
                            first));
                } else if (read.pieces() > 1 && read.hasSerial() && (hasMarks || target.tracing() != TracingMode.LOT)) {
                    check.fault(row.fault(PartSheetColumns.QUANTITY, "sheet.one-piece"));
                } else if (read.deviates()
                        && row.cells().stream().filter(cell -> !cell.isEmpty()).count() == 1) {
                    check.fault(row.fault("", "sheet.only-a-name"));
                } else {
                    rows.add(read);
                }
            });
        }
        return rows;
    }

    private SaveResult attachCertificates(SupplierSheetPlan plan) {
        return plan.certificates().isEmpty()
                ? SaveResult.Stored.NOTHING
                : attachmentService.attachCertificates(plan.certificates());
    }
}
