package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.StoredPartRecord;
import java.util.Optional;

/**
 * A good row of a supplier's sheet.
 *
 * @param record about no item yet
 * @param days of its lot
 * @param mark what the gate will scan, if the parts get no labels
 * @param fileName of its certificate, or ""
 */
record SupplierSheetRow(
        int line,
        PartMeasurementRecord record,
        int pieces,
        LotDates days,
        Optional<PrintedSerial> mark,
        String fileName,
        boolean deviates) {
    /** What tells a supplier's parts of one part number apart. */
    record Key(String serial, String lot, String heat) {
        static Key of(StoredPartRecord stored) {
            return new Key(stored.serial(), stored.lot(), stored.heat());
        }
    }

    Key key() {
        return new Key(record.serial(), record.lot(), record.heat());
    }
}
