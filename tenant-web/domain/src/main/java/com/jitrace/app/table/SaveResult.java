package com.jitrace.app.table;

import java.util.List;

/** What became of a form or of a {@link MappedTable}. */
public sealed interface SaveResult {
    /**
     * All rows are stored, or were so already.
     *
     * @param ids of the rows, in their order
     * @param submissions the rows of the outbox that were written
     */
    record Stored(List<String> ids, int added, int changed, List<Long> submissions) implements SaveResult {
        public static final Stored NOTHING = new Stored(List.of(), 0, 0, List.of());
    }

    /** Nothing was stored. */
    record NotStored(List<FieldFault> faults) implements SaveResult {
        public static NotStored of(String field, String key, Object... arguments) {
            return new NotStored(List.of(FieldFault.of(field, key, arguments)));
        }
    }
}
