package com.jitrace.app.organisation.importing;

import com.jitrace.app.limit.Slots;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableSlots;
import java.util.List;

/** One of the {@link TableSlots}. A table that turns out to be small gives it back, so that small files are checked side by side. */
final class TableSlot implements AutoCloseable {
    private static final int SMALL_CHARACTERS_MAX = 500_000;
    private static final int CHARACTERS_FOR_A_CELL = 8;

    private final Slots.Slot slot = TableSlots.SLOTS.take();
    private boolean taken = true;

    Table holding(Table table) {
        if (table.rows().stream()
                        .flatMap(List::stream)
                        .mapToLong(cell -> cell.length() + CHARACTERS_FOR_A_CELL)
                        .sum()
                <= SMALL_CHARACTERS_MAX) {
            close();
        }
        return table;
    }

    @Override
    public void close() {
        if (taken) {
            taken = false;
            slot.close();
        }
    }
}
