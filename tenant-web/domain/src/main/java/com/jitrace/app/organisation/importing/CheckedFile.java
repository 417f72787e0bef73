package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.UnreadableTable;
import java.util.Optional;

/** A file's check, and how to record it. */
record CheckedFile(FileCheck check, Importer.Writer writer) {

    static CheckedFile of(
            Importer importer,
            Table table,
            ColumnChoices choices,
            ImportOptions options,
            FileCheck.Window window,
            Optional<JobRun> job) {
        FileCheck check = FileCheck.of(FieldFile.EMPTY, options);
        try {
            check = new FileCheck(new FieldFile(table, importer.fields(table, options), choices), options, window, job);
            return new CheckedFile(check, check.isGood() ? importer.check(check) : Importer.Writer.NOTHING);
        } catch (UnreadableTable e) {
            check.fault(e.fault());
            return new CheckedFile(check, Importer.Writer.NOTHING);
        }
    }

    /** Why it cannot be committed. */
    Optional<FieldFault> refusal(Importer importer) {
        boolean events = importer.recordedOnceAs(check.options()).isPresent();
        if (check.faultOfFile().isPresent()) {
            return check.faultOfFile();
        }
        if (!check.isGood() && !events) {
            return Optional.of(FieldFault.of(
                    "", "line.file-outdated", check.faults().getFirst().line()));
        }
        if (!check.isGood() && !check.options().isSet(ImportOptions.LEAVE_OUT)) {
            return Optional.of(importer.commonCause(check.faults()).orElse(FieldFault.of("", "movements.faults")));
        }
        return events && check.rowsToRecord() == 0
                ? Optional.of(importer.commonCause(check.faults()).orElse(FieldFault.of("", "movements.nothing")))
                : check.commitFault();
    }

    boolean needsJob(Importer importer, int rowsAtOnceMax) {
        return importer.needsJob() || check.rowsToRecord() > rowsAtOnceMax;
    }
}
