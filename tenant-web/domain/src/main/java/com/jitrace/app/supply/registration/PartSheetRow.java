package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.FieldFault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of a sheet of parts that can become a record.
 *
 * @param record about no items, until the row has its codes
 * @param hasSerial false if it is a box or another share of its lot; the record's serial is then the box's number, or ""
 * @param days of its lot
 * @param fileName of its certificate, or ""
 */
record PartSheetRow(
        int line,
        PartMeasurementRecord record,
        int pieces,
        boolean hasSerial,
        LotDates days,
        String fileName,
        List<FieldFault> deviations) {
    boolean deviates() {
        return !deviations.isEmpty();
    }

    /** The same row for the items of this batch from this index on. */
    PartSheetRow at(BatchRef ref, int first) {
        return new PartSheetRow(
                line, record.about(ref, first, first + pieces - 1), pieces, hasSerial, days, fileName, deviations);
    }

    SupplierLotDayPlan.Statement daysOf(PartyId maker) {
        return new SupplierLotDayPlan.Statement(line, maker, record.lot(), days);
    }

    /** What its record will say, for the preview. */
    ImportRowChange describe(ImportRowChange subject, LotDates daysOfLot) {
        Map<String, String> values = new HashMap<>(daysOfLot.texts());
        record.measured()
                .values()
                .forEach((name, value) -> values.put(
                        name, (value.text() + " " + SpecificationCharacteristic.asDrawn(value.unit())).strip()));
        return subject.with(hasSerial ? PartSheetColumns.SERIAL : PartSheetColumns.BOX, record.serial())
                .with(PartSheetColumns.LOT, record.lot())
                .with(PartSheetColumns.HEAT, record.heat())
                .with(PartSheetColumns.QUANTITY, pieces == 1 ? "" : String.valueOf(pieces))
                .with(PartSheetColumns.CERTIFICATE, fileName.isEmpty() ? record.certificate() : fileName)
                .withAll(Map.of(), values);
    }
}
