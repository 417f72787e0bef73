package com.jitrace.app.organisation.importing;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.TableMemorySlots;
import com.jitrace.app.table.UnreadableTableException;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * The memory for one table, and for a request one of the {@link TableMemorySlots}. A table that turns out to be small gives both back, so that small files
 * are checked side by side.
 */
final class ImportMemorySlot implements AutoCloseable {
    private static final long SMALL_BYTES_MAX = 8L << 20;

    // upper estimates: each row may get a fault or a step, and storing a table makes several copies of its text
    private static final int CHECK_BYTES_PER_ROW = 1_500;
    private static final int CHECK_BYTES_PER_CHARACTER = 3;
    private static final int STORING_BYTES_PER_CHARACTER = 14;
    private static final int BYTES_PER_CELL = 4;

    private final MemoryWorkSlots.Slot slot;
    private final MemoryWorkSlots.Slot memory;
    private boolean taken = true;

    private ImportMemorySlot(MemoryWorkSlots.Slot slot, MemoryWorkSlots.Slot memory) {
        this.slot = slot;
        this.memory = memory;
    }

    /** Throws {@link com.jitrace.app.limit.NoFreeSlotException}. */
    static ImportMemorySlot forRequest() {
        MemoryWorkSlots.Slot slot = TableMemorySlots.SLOTS.take();
        try {
            return new ImportMemorySlot(slot, ReadMemoryBudget.reserve(TableMemorySlots.TABLE_HEAP_BYTES));
        } catch (RuntimeException busy) {
            slot.close();
            throw busy;
        }
    }

    /** A job may run for minutes, so it leaves the slots to requests. */
    static ImportMemorySlot forJob() {
        return new ImportMemorySlot(() -> {}, ReadMemoryBudget.await(TableMemorySlots.TABLE_HEAP_BYTES));
    }

    /** For a table that has just been read: refuses it if this server's heap is too small to check and store it. */
    ImportTable admitting(ImportTable table) throws UnreadableTableException {
        long bytes = heapBytes(table);
        if (!ReadMemoryBudget.isEnoughFor(bytes)) {
            throw new UnreadableTableException("table.small-heap", Math.ceilDiv(bytes, ReadMemoryBudget.bytes()));
        }
        return holding(table, bytes);
    }

    ImportTable holding(ImportTable table) {
        return holding(table, heapBytes(table));
    }

    private ImportTable holding(ImportTable table, long bytes) {
        if (bytes <= SMALL_BYTES_MAX) {
            close();
        }
        return table;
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
        if (taken) {
            taken = false;
            memory.close();
            slot.close();
        }
    }
}
