package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.HeldFileQueries;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.app.supply.part.PartRecordEntry;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Sentence;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the rows of a supplier's sheet with the stored parts, so that a sheet may repeat earlier rows. It stores nothing. */
@ApplicationScoped
class SupplierSheetPlanner {
    private final UnitOfWork unitOfWork;
    private final SheetRecordQueries records;
    private final CodeLookup codeLookup;
    private final HeldFileQueries heldFiles;

    @Inject
    SupplierSheetPlanner(
            UnitOfWork unitOfWork, SheetRecordQueries records, CodeLookup codeLookup, HeldFileQueries heldFiles) {
        this.records = records;
        this.unitOfWork = unitOfWork;
        this.codeLookup = codeLookup;
        this.heldFiles = heldFiles;
    }

    SheetPlan plan(FileCheck check, SheetTarget target, String order, List<SheetRow> rows) {
        rows.stream()
                .filter(row -> LabelText.code(row.record().serial())
                        .flatMap(codeLookup::locate)
                        .isPresent())
                .forEach(row -> check.fault(fault(row, "sheet.has-code")));
        SheetPlan plan = new SheetPlan(target, order, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        return unitOfWork.inTransaction(() -> {
            Map<SheetRow.Key, PartRecordEntry> known = records.known(target, rows);
            Set<PrintedSerial> taken = records.takenMarks(unitOfWork.user().organisation(), rows);
            Set<String> knownSerials = known.keySet().stream()
                    .map(SheetRow.Key::serial)
                    .filter(serial -> !serial.isEmpty())
                    .collect(Collectors.toSet());
            for (SheetRow row : rows) {
                PartRecordEntry stored = known.get(row.key());
                if (stored != null) {
                    planKnown(check, plan, row, stored);
                } else if (row.mark().filter(taken::contains).isPresent()) {
                    check.fault(fault(row, "sheet.mark-taken"));
                } else {
                    if (knownSerials.contains(row.record().serial())) {
                        check.noteOnce(Sentence.of("sheet.other-lot", row.line()));
                    }
                    plan.added().add(row);
                    check.row(row.line(), RowChange.RowEffect.ADD, () -> describe(row));
                }
            }
            return plan;
        });
    }

    private void planKnown(FileCheck check, SheetPlan plan, SheetRow row, PartRecordEntry stored) {
        PartRecord before = records.read(stored);
        String certificate = row.record().certificate();
        boolean sentBack =
                stored.entered().isPresent() && !records.sentBack(stored).isEmpty();
        boolean same =
                before.measured().equals(row.record().measured()) && row.pieces() == stored.last() - stored.first() + 1;
        if (!same && !sentBack) {
            check.fault(fault(row, row.record().serial().isEmpty() ? "sheet.lot-recorded" : "sheet.other-values"));
            return;
        }
        RowChange change = RowChange.of(name(row));
        if (sentBack) {
            plan.deliveredAgain().add(stored);
            change = change.with("status", BilingualText.of("sheet.again"));
            check.noteOnce(Sentence.of("sheet.again-how"));
        }
        if (!certificate.isEmpty()
                && !certificate.equals(before.certificate())
                && !heldFiles.isAttached(certificate, stored)) {
            plan.certificates().add(new SheetPlan.LateCertificate(row, stored));
            change = change.with(SheetColumns.CERTIFICATE, row.fileName());
        }
        if (change.values().isEmpty() && row.record().serial().isEmpty()) {
            check.noteOnce(Sentence.of("sheet.lot-repeated", row.line()));
        }
        check.row(row.line(), false, change);
    }

    private static FieldFault fault(SheetRow row, String key) {
        return FieldFault.of(SheetColumns.SERIAL, key).inLine(row.line());
    }

    private static String name(SheetRow row) {
        return row.record().serial().isEmpty()
                ? row.record().lot()
                : row.record().serial();
    }

    private static RowChange describe(SheetRow row) {
        return RowChange.of(name(row))
                .with(SheetColumns.LOT, row.record().lot())
                .with(SheetColumns.QUANTITY, row.pieces() == 1 ? "" : String.valueOf(row.pieces()))
                .with(SheetColumns.CERTIFICATE, row.fileName())
                .withAll(Map.of(), RecordImporter.shown(row.record().measured()));
    }
}
