package com.jitrace.app.goods.adoption;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import java.util.List;

/** Carries a refusal out of the transaction that it takes back. It does not leave this package. */
final class AdoptionRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient FieldFault fault;

    /** @param row 0 for the whole list */
    AdoptionRefusedException(int row, String key, Object... arguments) {
        super(key, null, false, false);
        fault = FieldFault.of(row == 0 ? "" : SerialImporter.SERIAL, key, arguments)
                .inLine(row);
    }

    SaveResult outcome() {
        return new SaveResult.NotStored(List.of(fault));
    }
}
