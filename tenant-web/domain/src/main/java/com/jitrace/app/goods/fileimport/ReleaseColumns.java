package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the lot of each released item and its days, from columns and from the item's scanned label. */
public final class ReleaseColumns {
    public static final String LOT = "lot";

    private record Reading(MovementAction.Release release, List<FieldFault> faults) {}

    private final LotDateColumns days;
    private final Map<List<String>, Reading> readings = new HashMap<>();

    public ReleaseColumns(ImportFileCheck check) {
        days = new LotDateColumns(check);
    }

    public MovementAction.Release read(FieldRow row, ScannedLabelText label, Consumer<FieldFault> faults) {
        Reading reading = readings.computeIfAbsent(
                List.of(
                        row.text(LOT),
                        row.text(LotForm.MADE),
                        row.text(LotForm.EXPIRES),
                        row.text(LotForm.BEST_BEFORE),
                        label.lot(),
                        label.made(),
                        label.expires(),
                        label.bestBefore()),
                first -> read(row, label));
        reading.faults().forEach(fault -> faults.accept(fault.inLine(row.line())));
        return reading.release();
    }

    private Reading read(FieldRow row, ScannedLabelText label) {
        List<FieldFault> faults = new ArrayList<>();
        MovementAction.Release release = LabelLotDateReader.of(
                MovementAction.Release.of(row.text(LOT), days.days(row, faults::add)),
                label,
                refusal -> faults.add(FieldFault.worded(LOT, refusal.code(), refusal::sentence)));
        if (release.lot()
                .filter(lot -> !LotRepository.isLabel(lot) || ImportTable.isError(lot))
                .isPresent()) {
            faults.add(FieldFault.of(LOT, "movements.fault.LOT").withCode("capture.lot-form"));
        } else if (release.lot().isEmpty()
                && release.days().expires().or(release.days()::bestBefore).isPresent()) {
            faults.add(FieldFault.of(LOT, "capture.expiry-needs-lot"));
        }
        return new Reading(release, faults);
    }

    public static ImportRowChange describe(ImportRowChange change, MovementAction.Release release) {
        LotDates days = release.days();
        return change.with(LOT, release.lot().map(LotRepository::tidy).orElse(""))
                .with(LotForm.MADE, LotDates.text(days.made()))
                .with(LotForm.EXPIRES, LotDates.text(days.expires()))
                .with(LotForm.BEST_BEFORE, LotDates.text(days.bestBefore()));
    }
}
