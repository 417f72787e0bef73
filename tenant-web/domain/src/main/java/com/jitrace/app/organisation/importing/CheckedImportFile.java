package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.UnreadableTableException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** A file's check, and how to record it. */
record CheckedImportFile(ImportFileCheck check, Importer.Writer writer) {

    static CheckedImportFile of(
            Importer importer,
            ImportTable table,
            ColumnChoices choices,
            ImportOptions options,
            ImportFileCheck.Window window,
            Optional<JobRun> job,
            long now) {
        ImportFileCheck check = ImportFileCheck.of(MappedTable.EMPTY, options);
        try {
            check = new ImportFileCheck(
                    new MappedTable(table, importer.fields(table, options), choices), options, window, job);
            if (!check.isGood()) {
                return new CheckedImportFile(check, Importer.Writer.NOTHING);
            }
            checkValues(importer, check, LocalDate.ofInstant(Instant.ofEpochMilli(now), ZoneOffset.UTC));
            // the rows of a column that may be the wrong one would only give misleading faults
            return new CheckedImportFile(
                    check, check.faultOfFile().isEmpty() ? importer.check(check) : Importer.Writer.NOTHING);
        } catch (UnreadableTableException e) {
            check.fault(e.fault());
            return new CheckedImportFile(check, Importer.Writer.NOTHING);
        }
    }

    private static void checkValues(Importer importer, ImportFileCheck check, LocalDate today) {
        RowMarkedVoidDetector marks =
                new RowMarkedVoidDetector(check, importer.marks(check.file(), check.options()), today);
        if (importer.recordedOnceAs(check.options()).isPresent()) {
            marks.ofEvents();
        } else {
            marks.ofOtherRows();
        }
        new ImportColumnCheck(check, importer.takesLinks(check.options())).run();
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
            return Optional.of(FieldFault.of("", "movements.faults"));
        }
        return events && check.rowsToRecord() == 0
                ? Optional.of(FieldFault.of("", "movements.nothing"))
                : check.commitFault();
    }

    boolean needsJob(Importer importer, int rowsAtOnceMax) {
        return importer.needsJob() || check.rowsToRecord() > rowsAtOnceMax;
    }
}
