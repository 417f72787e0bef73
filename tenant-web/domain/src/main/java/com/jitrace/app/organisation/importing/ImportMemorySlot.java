package com.jitrace.app.organisation.importing;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.SmallTableReading;
import com.jitrace.app.table.TableMemorySlots;
import com.jitrace.app.table.UnreadableTableException;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The memory for one table, from its reading until it is closed. A small file is read in a lane of its own and needs no reservation. A large one
 * reserves the most that a table can take, and keeps what it turns out to need. Reading throws {@link com.jitrace.app.limit.NoFreeSlotException}.
 */
final class ImportMemorySlot implements AutoCloseable {
    // upper estimates: each row may get a fault or a step, and storing a table makes several copies of its text
    private static final int CHECK_BYTES_PER_ROW = 1_500;
    private static final int CHECK_BYTES_PER_CHARACTER = 3;
    private static final int STORING_BYTES_PER_CHARACTER = 14;
    private static final int BYTES_PER_CELL = 4;

    private static final MemoryWorkSlots.Slot NONE = () -> {};

    private final boolean isForJob;
    private MemoryWorkSlots.Slot slot = NONE;
    private MemoryWorkSlots.Slot memory = NONE;
    private Optional<ProcessorTurns.Computation> computation = Optional.empty();

    private ImportMemorySlot(boolean isForJob) {
        this.isForJob = isForJob;
    }

    static ImportMemorySlot forRequest() {
        return new ImportMemorySlot(false);
    }

    /** A job may run for minutes, so it leaves the slots to requests. It waits for memory as long as that takes. */
    static ImportMemorySlot forJob() {
        return new ImportMemorySlot(true);
    }

    static ImportMemorySlot of(Optional<JobRun> job) {
        return new ImportMemorySlot(job.isPresent());
    }

    /** Reads an uploaded file, and refuses it if this server's heap is too small to check and store it. */
    ImportTable read(Importer importer, byte[] file, ImportOptions options) throws UnreadableTableException {
        Optional<ImportTable> small = readIfSmall(importer, file, options);
        if (small.isPresent()) {
            return small.get();
        }
        reserve(TableMemorySlots.TABLE_HEAP_BYTES);
        ImportTable table = importer.read(file, options);
        keep(admittedBytes(table));
        return table;
    }

    /** Empty for a file that is large, or that unpacks to a large table. */
    Optional<ImportTable> readIfSmall(Importer importer, byte[] file, ImportOptions options)
            throws UnreadableTableException {
        if (file.length <= SmallTableReading.FILE_BYTES_MAX) {
            try (MemoryWorkSlots.Slot reading = takeSmallSlot()) {
                Optional<ImportTable> table = SmallTableReading.attempt(() -> importer.read(file, options));
                if (table.isPresent()) {
                    reserveUnlessSmall(admittedBytes(table.get()));
                    return table;
                }
            }
        }
        return Optional.empty();
    }

    /** Loads a staged file of this stored size. */
    ImportTable load(long storedBytes, Supplier<ImportTable> stored) {
        if (storedBytes <= SmallTableReading.FILE_BYTES_MAX) {
            try (MemoryWorkSlots.Slot reading = takeSmallSlot()) {
                ImportTable table = stored.get();
                reserveUnlessSmall(heapBytes(table));
                return table;
            }
        }
        reserve(TableMemorySlots.TABLE_HEAP_BYTES);
        ImportTable table = stored.get();
        keep(heapBytes(table));
        return table;
    }

    private MemoryWorkSlots.Slot takeSmallSlot() {
        return isForJob ? NONE : TableMemorySlots.SMALL_SLOTS.take();
    }

    /** A small file can have so many short rows that their check takes much memory. */
    private void reserveUnlessSmall(long bytes) {
        if (bytes > ReadMemoryBudget.SMALL_BYTES_MAX) {
            reserve(Math.min(bytes, TableMemorySlots.TABLE_HEAP_BYTES));
        }
    }

    private void reserve(long bytes) {
        if (isForJob) {
            memory = ReadMemoryBudget.await(bytes);
        } else {
            slot = TableMemorySlots.SLOTS.take();
            memory = ReadMemoryBudget.reserve(bytes);
            computation = Optional.of(ProcessorTurns.OF_NODE.begin());
        }
    }

    private void keep(long bytes) {
        if (bytes <= ReadMemoryBudget.SMALL_BYTES_MAX) {
            close();
        } else {
            ReadMemoryBudget.shrink(memory, bytes);
        }
    }

    private static long admittedBytes(ImportTable table) throws UnreadableTableException {
        long bytes = heapBytes(table);
        if (!ReadMemoryBudget.isEnoughFor(bytes)) {
            throw new UnreadableTableException("table.small-heap", Math.ceilDiv(bytes, ReadMemoryBudget.bytes()));
        }
        return bytes;
    }

    private static long heapBytes(ImportTable table) {
        IntSummaryStatistics cells = Stream.concat(Stream.of(table.header()), table.rows().stream())
                .flatMap(List::stream)
                .mapToInt(String::length)
                .summaryStatistics();
        long toCheck = (long) table.rows().size() * CHECK_BYTES_PER_ROW + cells.getSum() * CHECK_BYTES_PER_CHARACTER;
        return cells.getCount() * BYTES_PER_CELL + Math.max(toCheck, cells.getSum() * STORING_BYTES_PER_CHARACTER);
    }

    @Override
    public void close() {
        computation.ifPresent(ProcessorTurns.Computation::close);
        computation = Optional.empty();
        memory.close();
        slot.close();
    }
}
