package com.jitrace.app.organisation.importing;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import java.util.List;
import java.util.function.Supplier;

/** The state of a staged file after a step. */
public sealed interface ImportResult {

    /**
     * What a commit would do now.
     *
     * @param canLeaveOut whether its rows with faults can be skipped
     */
    record Preview(StagedFile file, ImportFileCheck check, boolean canLeaveOut) implements ImportResult {}

    /**
     * The file is recorded, or its job is running.
     *
     * @param again whether this answers an earlier commit
     * @param leftOut the lines that were skipped for their faults; none until it is recorded
     * @param findings of packs; only the answer to the commit has them
     */
    record Receipt(StagedFile file, boolean again, List<Integer> leftOut, List<PackFinding> findings)
            implements ImportResult {
        static Receipt of(StagedFile file, ImportFileCheck check) {
            return new Receipt(file, false, leftOut(file, check.file()::table), check.findings());
        }

        static Receipt repeated(StagedFile file, FileImportRepository files) {
            return repeated(file, () -> files.table(file.id()));
        }

        /** @param table is loaded only if rows were left out */
        static Receipt repeated(StagedFile file, Supplier<ImportTable> table) {
            return new Receipt(file, true, leftOut(file, table), List.of());
        }

        private static List<Integer> leftOut(StagedFile file, Supplier<ImportTable> table) {
            return file.leftOut().isEmpty() || file.stage() != StagedFile.Stage.RECORDED
                    ? List.of()
                    : file.leftOut().stream().map(table.get()::line).toList();
        }

        public boolean isRecorded() {
            return file.stage() == StagedFile.Stage.RECORDED;
        }
    }

    record Refused(FieldFault fault) implements ImportResult {}

    /** The user can see no such file. */
    record Unknown() implements ImportResult {}
}
