package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.ItemAttachedFileReader;
import com.jitrace.app.supply.hold.SupplierLotRepository;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the rows of a supplier's sheet with the stored parts, so that a sheet may repeat earlier rows. It stores nothing. */
@ApplicationScoped
class SupplierSheetPlanner {
    private final UnitOfWork unitOfWork;
    private final SupplierSheetRecordReader supplierSheetRecordReader;
    private final CodeLookup codeLookup;
    private final ItemAttachedFileReader itemAttachedFileReader;
    private final SupplierLotRepository supplierLotRepository;

    @Inject
    SupplierSheetPlanner(
            UnitOfWork unitOfWork,
            SupplierSheetRecordReader supplierSheetRecordReader,
            CodeLookup codeLookup,
            ItemAttachedFileReader itemAttachedFileReader,
            SupplierLotRepository supplierLotRepository) {
        this.supplierLotRepository = supplierLotRepository;
        this.supplierSheetRecordReader = supplierSheetRecordReader;
        this.unitOfWork = unitOfWork;
        this.codeLookup = codeLookup;
        this.itemAttachedFileReader = itemAttachedFileReader;
    }

    SupplierSheetPlan plan(
            ImportFileCheck check, SupplierSheetTarget target, String order, List<SupplierSheetRow> rows) {
        rows.stream()
                .filter(row -> ScannedLabelText.code(row.record().serial())
                        .flatMap(codeLookup::locate)
                        .isPresent())
                .forEach(row -> check.fault(fault(row, "sheet.has-code")));
        SupplierSheetPlan plan = new SupplierSheetPlan(
                target,
                order,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashMap<>(),
                new ArrayList<>());
        return unitOfWork.inTransaction(() -> {
            Map<SupplierSheetRow.Key, StoredPartRecord> known = supplierSheetRecordReader.known(target, rows);
            Set<PrintedSerial> taken =
                    supplierSheetRecordReader.takenMarks(unitOfWork.user().organisation(), rows);
            Set<String> knownSerials = known.keySet().stream()
                    .map(SupplierSheetRow.Key::serial)
                    .filter(serial -> !serial.isEmpty())
                    .collect(Collectors.toSet());
            SupplierSheetLotPlanner lots = lots(check, plan, rows);
            plan.lotDays().putAll(lots.changes());
            for (SupplierSheetRow row : rows) {
                StoredPartRecord stored = known.get(row.key());
                if (stored != null) {
                    planKnown(check, plan, row, stored, lots);
                } else if (row.mark().filter(taken::contains).isPresent()) {
                    check.fault(fault(row, "sheet.mark-taken"));
                } else {
                    if (knownSerials.contains(row.record().serial())) {
                        check.noteOnce(LocalisableMessage.of("sheet.other-lot", row.line()));
                    }
                    plan.added().add(row);
                    check.row(
                            row.line(),
                            ImportRowChange.RowEffect.ADD,
                            () -> describe(row)
                                    .withAll(
                                            Map.of(),
                                            lots.after(row.record().lot()).texts()));
                }
            }
            return plan;
        });
    }

    private SupplierSheetLotPlanner lots(ImportFileCheck check, SupplierSheetPlan plan, List<SupplierSheetRow> rows) {
        SupplierSheetLotPlanner lots = new SupplierSheetLotPlanner(
                check,
                supplierLotRepository.find(
                        plan.target().supplier(),
                        plan.target().part().id(),
                        rows.stream().map(row -> row.record().lot()).collect(Collectors.toSet())),
                plan.enteredBy() == PartRecordOrigin.CUSTOMER);
        rows.forEach(lots::add);
        return lots;
    }

    private void planKnown(
            ImportFileCheck check,
            SupplierSheetPlan plan,
            SupplierSheetRow row,
            StoredPartRecord stored,
            SupplierSheetLotPlanner lots) {
        PartMeasurementRecord before = supplierSheetRecordReader.read(stored);
        String certificate = row.record().certificate();
        boolean sentBack = stored.entered().isPresent()
                && !supplierSheetRecordReader.sentBack(stored).isEmpty();
        boolean same =
                before.measured().equals(row.record().measured()) && row.pieces() == stored.last() - stored.first() + 1;
        if (!same && !sentBack) {
            check.fault(fault(row, row.record().serial().isEmpty() ? "sheet.lot-recorded" : "sheet.other-values"));
            return;
        }
        ImportRowChange change = ImportRowChange.of(name(row))
                .withAll(
                        lots.before(stored.lot()).texts(),
                        lots.after(stored.lot()).texts());
        if (!change.values().isEmpty()) {
            plan.redated().add(stored);
        }
        if (sentBack) {
            plan.deliveredAgain().add(stored);
            change = change.with("status", BilingualText.of("sheet.again"));
            check.noteOnce(LocalisableMessage.of("sheet.again-how"));
        }
        if (!certificate.isEmpty()
                && !certificate.equals(before.certificate())
                && !itemAttachedFileReader.isAttached(certificate, stored)) {
            plan.certificates().add(new SupplierSheetPlan.LateCertificate(row, stored));
            change = change.with(SupplierSheetColumns.CERTIFICATE, row.fileName());
        }
        if (change.values().isEmpty() && row.record().serial().isEmpty()) {
            check.noteOnce(LocalisableMessage.of("sheet.lot-repeated", row.line()));
        }
        check.row(row.line(), false, change);
    }

    private static FieldFault fault(SupplierSheetRow row, String key) {
        return FieldFault.of(SupplierSheetColumns.SERIAL, key).inLine(row.line());
    }

    private static String name(SupplierSheetRow row) {
        return row.record().serial().isEmpty()
                ? row.record().lot()
                : row.record().serial();
    }

    private static ImportRowChange describe(SupplierSheetRow row) {
        return ImportRowChange.of(name(row))
                .with(SupplierSheetColumns.LOT, row.record().lot())
                .with(SupplierSheetColumns.HEAT, row.record().heat())
                .with(SupplierSheetColumns.QUANTITY, row.pieces() == 1 ? "" : String.valueOf(row.pieces()))
                .with(SupplierSheetColumns.CERTIFICATE, row.fileName())
                .withAll(Map.of(), PartRecordImporter.shown(row.record().measured()));
    }
}
