package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable.FieldRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the items that the rows of a file of part records name by their codes, and reports the codes that the sender may not use. */
final class PartCodeColumn {
    /** The items of a batch that a row has taken, from an index on. */
    private record Taken(int last, int line) {}

    private final List<String> cells;
    private final Map<String, Code> codes;
    private final Map<Code, IssuedItem> located;
    private final Map<BatchRef, NavigableMap<Integer, Taken>> takenByBatch = new HashMap<>();

    /** @param codes by the texts of the cells */
    PartCodeColumn(List<String> cells, Map<String, Code> codes, Map<Code, IssuedItem> located) {
        this.cells = cells;
        this.codes = codes;
        this.located = located;
    }

    /** It decides the file's part number. */
    Optional<IssuedItem> firstItem() {
        return cells.stream()
                .flatMap(cell -> Stream.ofNullable(codes.get(cell)))
                .flatMap(code -> Stream.ofNullable(located.get(code)))
                .findFirst();
    }

    /** @param assignment for the file's part number; empty if the sender may not register such parts */
    Optional<IssuedItem> item(FieldRow row, Optional<PartRegistrationContext> assignment, Consumer<FieldFault> faults) {
        String typed = row.text(PartSheetColumns.CODE);
        Code code = codes.get(typed);
        if (code == null) {
            return fault(
                    faults,
                    row,
                    PartSheetColumns.CODE,
                    typed.isEmpty() ? PartRecordFaultCode.CODE_MISSING : PartRecordFaultCode.CODE_MISTYPED,
                    "");
        }
        IssuedItem item = located.get(code);
        if (item == null || assignment.isEmpty()) {
            return fault(faults, row, PartSheetColumns.CODE, PartRecordFaultCode.CODE_UNKNOWN, "");
        } else if (!item.brand().equals(assignment.get().manufacturer())
                || !item.productId().equals(assignment.get().product())) {
            return fault(faults, row, PartSheetColumns.CODE, PartRecordFaultCode.OTHER_PART, "");
        } else if (!assignment.get().mayUse(item.ref())) {
            return fault(faults, row, PartSheetColumns.CODE, PartRecordFaultCode.CODE_UNKNOWN, "");
        }
        return item.gtin().isContradictedBy(row.text(PartSheetColumns.GTIN))
                ? fault(faults, row, PartSheetColumns.GTIN, PartRecordFaultCode.OTHER_PART, "")
                : Optional.of(item);
    }

    /** Takes so many items of the list of codes for a row, unless the list ends before or an earlier row has one of them. */
    Optional<IssuedItem> take(FieldRow row, IssuedItem first, int pieces, Consumer<FieldFault> faults) {
        if (pieces > first.batchCount() - first.index()) {
            return fault(faults, row, PartSheetColumns.QUANTITY, PartRecordFaultCode.PIECES, "");
        }
        int last = first.index() + pieces - 1;
        NavigableMap<Integer, Taken> taken = takenByBatch.computeIfAbsent(first.ref(), ref -> new TreeMap<>());
        Map.Entry<Integer, Taken> before = taken.floorEntry(last);
        if (before != null && before.getValue().last() >= first.index()) {
            return fault(
                    faults,
                    row,
                    PartSheetColumns.CODE,
                    PartRecordFaultCode.CODE_TWICE,
                    String.valueOf(before.getValue().line()));
        }
        taken.put(first.index(), new Taken(last, row.line()));
        return Optional.of(first);
    }

    private static Optional<IssuedItem> fault(
            Consumer<FieldFault> faults, FieldRow row, String field, PartRecordFaultCode kind, String expected) {
        faults.accept(kind.fault(row.line(), field, row.text(field), expected));
        return Optional.empty();
    }
}
