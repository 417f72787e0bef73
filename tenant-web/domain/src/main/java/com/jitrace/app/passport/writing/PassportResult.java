package com.jitrace.app.passport.writing;

import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.LocalisableMessage;
import java.util.List;
import java.util.Optional;

/** What became of a change of passports. */
public sealed interface PassportResult {
    /** @param submission empty when nothing differed from the newest versions, and for a partner */
    record Written(int versions, Optional<Long> submission, List<LocalisableMessage> warnings)
            implements PassportResult {}

    /** @param problems what would stop its publication */
    record Drafted(List<FieldFault> problems) implements PassportResult {}

    /** Nothing was stored. */
    record NotWritten(List<FieldFault> faults) implements PassportResult {}
}
