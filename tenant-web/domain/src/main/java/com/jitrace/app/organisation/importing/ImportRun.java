package com.jitrace.app.organisation.importing;

import com.jitrace.app.table.SaveResult;
import java.util.function.Supplier;

/** Ties a writer's transactions to its file and its job, so that a cancelled job writes no more, and a file is not written twice. */
public interface ImportRun {
    /** For a file that is recorded in its request, without being staged. */
    ImportRun DIRECT = new ImportRun() {};

    /** Wraps the work of the transaction that records the whole file. */
    default SaveResult whole(Supplier<SaveResult> write) {
        return write.get();
    }

    /** Wraps the work of one of several transactions. After a restart, the check must recognise the rows that are written. */
    default SaveResult portion(Supplier<SaveResult> write) {
        return write.get();
    }

    default void progress(int rowsWritten) {}
}
