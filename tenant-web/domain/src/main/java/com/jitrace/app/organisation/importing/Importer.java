package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One kind of file. Implementations are application-scoped beans, and are called outside transactions in the name of a user with one of their roles. */
public interface Importer {

    /** Records what a check has found good. */
    @FunctionalInterface
    interface Writer {
        /** For a check that has found a fault of the whole file. */
        Writer NOTHING = run -> SaveResult.Stored.NOTHING;

        SaveResult write(ImportRun run);
    }

    /** Also the kind of its jobs. */
    String kind();

    Set<Role> roles();

    /** Whether the user's roles also cover these options, such as the act. */
    default boolean allows(ImportOptions options) {
        return true;
    }

    ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException;

    List<ImportField> fields(ImportTable table, ImportOptions options) throws UnreadableTableException;

    /** What keeps a row from counting, if any of its cells says it. */
    default Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_GOODS;
    }

    /** Whether a whole link can be a new identifier, so that it is another one than the serial in it. */
    default boolean takesLinks(ImportOptions options) {
        return false;
    }

    /** Reports each row's faults or effect, and stores nothing. The values of all columns are judged before, so a row may have a fault already. */
    Writer check(ImportFileCheck check) throws UnreadableTableException;

    /** Whether a program may send a header without rows. */
    default boolean mayBeEmpty() {
        return false;
    }

    /** Whether even a small file is recorded by a job. */
    default boolean needsJob() {
        return false;
    }

    /**
     * Present for a list of events, such as sales: the same file is recorded only once under this name, and its faulty rows can be left out. Any other
     * file is taken whole or not at all.
     */
    default Optional<String> recordedOnceAs(ImportOptions options) {
        return Optional.empty();
    }

    /** Whether a corrected file counts as another one, so that its rows can follow those of the uploaded one. */
    default boolean isNewAfterCorrection() {
        return false;
    }
}
