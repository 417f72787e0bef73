package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.FieldFault;
import java.util.Map;
import java.util.TreeMap;

/** Compares the days in the rows of one supplier's sheet with each other, and with the stored days of their lots. */
final class SupplierSheetLotPlanner {
    private final ImportFileCheck check;
    private final Map<String, LotDates> stored;
    private final boolean mayCorrect;
    private final Map<String, LotDates> stated = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** @param mayCorrect false for a supplier's link, so that only the manufacturer can extend the life of a lot */
    SupplierSheetLotPlanner(ImportFileCheck check, Map<String, LotDates> stored, boolean mayCorrect) {
        this.check = check;
        this.stored = stored;
        this.mayCorrect = mayCorrect;
    }

    /** Notes the days of a row, or reports that they contradict those of its lot. */
    void add(SupplierSheetRow row) {
        String lot = row.record().lot();
        LotDates earlier = stated.getOrDefault(lot, LotDates.NONE);
        LotDates binding = mayCorrect ? earlier : before(lot).or(earlier);
        LabelLotDateReader.contradiction(lot, binding, row.days())
                .ifPresentOrElse(
                        refusal -> check.fault(FieldFault.of(
                                        LotForm.EXPIRES,
                                        "sheet.other-day",
                                        refusal.arguments().toArray())
                                .inLine(row.line())),
                        () -> stated.put(lot, binding.or(row.days())));
    }

    LotDates before(String lot) {
        return stored.getOrDefault(lot, LotDates.NONE);
    }

    /** An empty cell keeps the stored day. */
    LotDates after(String lot) {
        return stated.getOrDefault(lot, LotDates.NONE).or(before(lot));
    }

    /** The new days of the lots that the sheet changes. */
    Map<String, LotDates> changes() {
        Map<String, LotDates> changes = new TreeMap<>();
        stated.keySet().stream()
                .filter(lot -> !after(lot).equals(before(lot)))
                .forEach(lot -> changes.put(lot, after(lot)));
        return changes;
    }
}
