package com.jitrace.app.passport.writing;

import com.jitrace.app.table.FieldFault;
import java.util.List;
import java.util.Optional;

/** What became of a change of passports. */
public sealed interface PassportOutcome {
    /** @param submission empty when nothing differed from the newest versions */
    record Written(int versions, Optional<Long> submission) implements PassportOutcome {}

    /** Nothing was stored. */
    record NotWritten(List<FieldFault> faults) implements PassportOutcome {}
}
