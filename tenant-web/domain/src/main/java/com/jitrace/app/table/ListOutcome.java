package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import java.util.List;

/** What became of a form or of a {@link FieldFile}. */
public sealed interface ListOutcome {
    /**
     * All rows are stored, or were so already.
     *
     * @param ids of the rows, in their order
     */
    record Stored(List<String> ids, int added, int changed, List<Sentence> notes) implements ListOutcome {}

    /** Nothing was stored. */
    record NotStored(List<FieldFault> faults) implements ListOutcome {
        public static NotStored of(String field, String key, Object... arguments) {
            return new NotStored(List.of(FieldFault.of(field, key, arguments)));
        }

        public static NotStored of(UnreadableTable unreadable) {
            return new NotStored(List.of(new FieldFault(0, "", unreadable.why())));
        }
    }
}
