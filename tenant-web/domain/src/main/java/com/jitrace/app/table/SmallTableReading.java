package com.jitrace.app.table;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An attempt to read a file in the little memory that needs no reservation. A small workbook can unpack to a large table, and then ends it. */
public final class SmallTableReading {
    /** A larger file is not attempted. */
    public static final int FILE_BYTES_MAX = 256 << 10;

    private static final int UNPACKED_BYTES_MAX = 4 << 20;
    private static final int TEXT_BYTES_MAX = 512 << 10;

    /** Bound to the thread, because each importer calls the readers in its own way. */
    private static final ThreadLocal<@Nullable SmallTableReading> CURRENT = new ThreadLocal<>();

    @FunctionalInterface
    public interface TableReader {
        ImportTable read() throws UnreadableTableException;
    }

    private static final class NotSmallException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private boolean isOutgrown;

    private SmallTableReading() {}

    /** Empty if the file needs more memory. */
    public static Optional<ImportTable> attempt(TableReader reader) throws UnreadableTableException {
        SmallTableReading reading = new SmallTableReading();
        CURRENT.set(reading);
        try {
            return Optional.of(reader.read());
        } catch (UnreadableTableException | NotSmallException e) {
            // the readers of workbooks report each exception as a damaged file
            if (reading.isOutgrown) {
                return Optional.empty();
            }
            throw e;
        } finally {
            CURRENT.remove();
        }
    }

    /** @param bytes all of the workbook's so far */
    static void noteUnpacked(long bytes) {
        if (bytes > UNPACKED_BYTES_MAX) {
            endAttempt();
        }
    }

    /** @param bytes of all cells so far */
    static void noteText(long bytes) {
        if (bytes > TEXT_BYTES_MAX) {
            endAttempt();
        }
    }

    private static void endAttempt() {
        SmallTableReading reading = CURRENT.get();
        if (reading != null) {
            reading.isOutgrown = true;
            throw new NotSmallException();
        }
    }
}
