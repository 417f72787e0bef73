package com.jitrace.app.goods.adoption;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import java.util.List;

/** Carries a refusal out of the transaction that it takes back. It does not leave this package. */
final class NotAdopted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient FieldFault fault;

    /** @param row 0 for the whole list */
    NotAdopted(int row, String key, Object... arguments) {
        super(key, null, false, false);
        fault = FieldFault.of(row == 0 ? "" : SerialImporter.SERIAL, key, arguments)
                .inLine(row);
    }

    ListOutcome outcome() {
        return new ListOutcome.NotStored(List.of(fault));
    }
}
