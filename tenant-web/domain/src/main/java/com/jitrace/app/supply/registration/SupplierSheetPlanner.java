package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.supply.attachment.ItemAttachedFileReader;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the rows of a supplier's sheet with the stored parts, so that a sheet may repeat earlier rows. It stores nothing. */
@ApplicationScoped
class SupplierSheetPlanner {
    /** A stored record that no row of the sheet has repeated yet. */
    private record Known(StoredPartRecord stored, MeasuredValues measured, boolean isSentBack) {
        boolean isSameAs(PartSheetRow row) {
            return row.pieces() == stored.last() - stored.first() + 1
                    && measured.equals(row.record().measured());
        }
    }

    private final UnitOfWork unitOfWork;
    private final SupplierSheetRecordReader supplierSheetRecordReader;
    private final SupplierLotDayRecorder supplierLotDayRecorder;
    private final CodeLookup codeLookup;
    private final ItemAttachedFileReader itemAttachedFileReader;

    @Inject
    SupplierSheetPlanner(
            UnitOfWork unitOfWork,
            SupplierSheetRecordReader supplierSheetRecordReader,
            SupplierLotDayRecorder supplierLotDayRecorder,
            CodeLookup codeLookup,
            ItemAttachedFileReader itemAttachedFileReader) {
        this.unitOfWork = unitOfWork;
        this.supplierSheetRecordReader = supplierSheetRecordReader;
        this.supplierLotDayRecorder = supplierLotDayRecorder;
        this.codeLookup = codeLookup;
        this.itemAttachedFileReader = itemAttachedFileReader;
    }

    SupplierSheetPlan plan(
            ImportFileCheck check,
            SupplierSheetTarget target,
            String order,
            List<PartSheetRow> rows,
            Map<Integer, PrintedSerial> marks) {
        rows.stream()
                .filter(row -> ScannedLabelText.code(row.record().serial())
                        .flatMap(codeLookup::locate)
                        .isPresent())
                .forEach(row -> check.fault(fault(row, "sheet.has-code")));
        return unitOfWork.inTransaction(() -> {
            SupplierLotDayPlan days = supplierLotDayRecorder.plan(
                    target.part().id(),
                    order.isEmpty(),
                    rows.stream().map(row -> row.daysOf(target.supplier())).toList(),
                    check::fault);
            SupplierSheetPlan plan = new SupplierSheetPlan(
                    target,
                    order,
                    rows,
                    marks,
                    days,
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>());
            planRows(check, plan);
            return plan;
        });
    }

    private void planRows(ImportFileCheck check, SupplierSheetPlan plan) {
        Map<SupplierSheetRecordReader.Key, List<Known>> known = new HashMap<>();
        supplierSheetRecordReader
                .known(plan.target(), plan.rows())
                .forEach((key, records) -> known.put(key, read(records)));
        Set<PrintedSerial> taken = supplierSheetRecordReader.taken(
                unitOfWork.user().organisation(), plan.marks().values());
        Set<String> knownSerials = known.keySet().stream()
                .map(SupplierSheetRecordReader.Key::serial)
                .collect(Collectors.toSet());
        Set<String> knownLots = supplierSheetRecordReader.recordedLots(plan.target(), plan.rows());
        for (PartSheetRow row : plan.rows()) {
            List<Known> candidates = known.get(SupplierSheetRecordReader.Key.of(row));
            if (candidates != null) {
                planRepeated(check, plan, row, candidates);
            } else if (plan.marks().containsKey(row.line())
                    && taken.contains(plan.marks().get(row.line()))) {
                check.fault(fault(row, "sheet.mark-taken"));
            } else {
                if (row.hasSerial() && knownSerials.contains(row.record().serial())) {
                    check.noteOnce(LocalisableMessage.of("sheet.other-lot", row.line()));
                } else if (!row.hasSerial() && knownLots.contains(row.record().lot())) {
                    check.noteOnce(LocalisableMessage.of("sheet.lot-further", row.line()));
                }
                plan.added().add(row);
                LotDates days = plan.days().after(row.daysOf(plan.target().supplier()));
                check.row(row.line(), RowEffect.ADD, () -> row.describe(subject(row), days));
            }
        }
    }

    /** Of boxes that look alike, a row means first one that was sent back. */
    private List<Known> read(List<StoredPartRecord> records) {
        return records.stream()
                .map(stored -> new Known(
                        stored,
                        supplierSheetRecordReader.read(stored).measured(),
                        stored.entered().isPresent()
                                && !supplierSheetRecordReader.sentBack(stored).isEmpty()))
                .sorted(Comparator.comparing(one -> !one.isSentBack()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * Each row takes one stored record. A box without a number is recognised by its lot, quantity and values. One that fits no record may be a
     * correction as well as a further delivery, so it is refused.
     */
    private void planRepeated(ImportFileCheck check, SupplierSheetPlan plan, PartSheetRow row, List<Known> candidates) {
        Optional<Known> match = candidates.stream()
                .filter(one -> one.isSameAs(row))
                .findFirst()
                .or(() -> candidates.stream().filter(Known::isSentBack).findFirst());
        if (match.isEmpty()) {
            check.fault(fault(row, row.hasSerial() ? "sheet.other-values" : "sheet.lot-recorded"));
            return;
        }
        candidates.remove(match.get());
        StoredPartRecord stored = match.get().stored();
        ImportRowChange change =
                plan.days().describe(subject(row), row.daysOf(plan.target().supplier()));
        if (!change.values().isEmpty()) {
            plan.redated().add(stored);
        }
        if (match.get().isSentBack()) {
            plan.deliveredAgain().add(stored);
            change = change.with("status", BilingualText.of("sheet.again"));
            check.noteOnce(LocalisableMessage.of("sheet.again-how"));
        }
        String certificate = row.record().certificate();
        if (!certificate.isEmpty()
                && !certificate.equals(stored.certificate())
                && !itemAttachedFileReader.isAttached(certificate, stored)) {
            plan.certificates().add(new AttachmentService.LateCertificate(stored, certificate, row.fileName()));
            change = change.with(PartSheetColumns.CERTIFICATE, row.fileName());
        }
        if (change.values().isEmpty() && !row.hasSerial()) {
            check.noteOnce(LocalisableMessage.of("sheet.lot-repeated", row.line()));
        }
        check.row(row.line(), false, change);
    }

    private static FieldFault fault(PartSheetRow row, String key) {
        return FieldFault.of(row.hasSerial() ? PartSheetColumns.SERIAL : PartSheetColumns.BOX, key)
                .inLine(row.line());
    }

    private static ImportRowChange subject(PartSheetRow row) {
        return ImportRowChange.of(
                row.hasSerial() ? row.record().serial() : row.record().lot());
    }
}
