package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.media.FileArchive;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.WrittenNumber;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the rows of a supplier's sheet, and reports the faults that need no look at stored parts. */
record SheetRowReader(FileCheck check, SheetTarget target, FileArchive archive) {
    private static final String NO_ITEM = "00000/0";
    private static final int PIECES_MAX = 100_000;

    List<SheetRow> read() {
        Map<Object, Integer> firstLines = new HashMap<>();
        List<SheetRow> rows = new ArrayList<>();
        DecimalMark decimalMark = DecimalMark.of(check.file().table());
        for (FieldRow row : check.wholeRows()) {
            Optional<SheetRow> read = read(row, decimalMark);
            read.map(one -> firstLines.putIfAbsent(
                            one.mark().<Object>map(mark -> mark).orElse(one.key()), row.line()))
                    .ifPresent(first -> check.fault(row.fault(
                            SheetColumns.SERIAL,
                            target.allotment().hasMarks() ? "sheet.mark-twice" : "sheet.part-twice",
                            first)));
            read.filter(any -> !check.hasFault(row.line())).ifPresent(rows::add);
        }
        return rows;
    }

    private Optional<SheetRow> read(FieldRow row, DecimalMark decimalMark) {
        String serial = row.text(SheetColumns.SERIAL);
        if (serial.isEmpty() && (target.allotment().hasMarks() || lot(row).isEmpty())) {
            check.fault(row.fault(
                    SheetColumns.SERIAL, target.allotment().hasMarks() ? "sheet.no-mark" : "sheet.no-number"));
            return Optional.empty();
        }
        Optional<PrintedSerial> mark = target.allotment().hasMarks()
                ? SupplierLabelAdopter.readMark(row.line(), serial, check::fault)
                : Optional.empty();
        FileArchive.Found certificate = certificate(row);
        Map<String, RecordCheck.Cell> values = new LinkedHashMap<>();
        target.specification().characteristics().forEach(one -> values.put(one.name(), SheetColumns.cell(row, one)));
        RecordCheck.Result result = new RecordCheck(
                        target.specification(), target.part().id(), row.line(), decimalMark)
                .check(
                        NO_ITEM,
                        new RecordCheck.Typed(
                                mark.flatMap(PrintedSerial::number).orElse(serial), certificate.hash(), values),
                        lot(row));
        // the gate decides about a deviation, but a wrong unit is more likely a wrong column
        result.faults().stream()
                .filter(fault ->
                        !RecordProblem.of(fault).isDeviation() || RecordProblem.of(fault) == RecordProblem.WRONG_UNIT)
                .forEach(check::fault);
        int pieces = pieces(row);
        return result.record()
                .map(record -> new SheetRow(
                        row.line(),
                        record,
                        pieces,
                        mark,
                        certificate.name(),
                        !result.faults().isEmpty()));
    }

    /** A record has one lot, and certificates name the heat. */
    private String lot(FieldRow row) {
        String lot = row.text(SheetColumns.LOT);
        String heat = row.text(SheetColumns.HEAT);
        if (!lot.isEmpty() && !heat.isEmpty()) {
            check.noteOnce(Sentence.of("sheet.heat-as-lot"));
        }
        return heat.isEmpty() ? lot : heat;
    }

    private FileArchive.Found certificate(FieldRow row) {
        String cell = row.text(SheetColumns.CERTIFICATE);
        FileArchive.Found none = new FileArchive.Found("", "");
        return switch (cell.isEmpty() ? none : archive.find(cell)) {
            case FileArchive.Found found when cell.isEmpty() || !found.name().isEmpty() -> found;
            case FileArchive.Found onlyItsHash -> {
                check.fault(row.fault(SheetColumns.CERTIFICATE, "archive.no-such-file", cell));
                yield none;
            }
            case FileArchive.Missing missing -> {
                check.fault(
                        new FieldFault(row.line(), SheetColumns.CERTIFICATE, missing.why()).withCode(missing.code()));
                yield none;
            }
        };
    }

    private int pieces(FieldRow row) {
        String cell = row.text(SheetColumns.QUANTITY);
        List<BigDecimal> meanings = cell.isEmpty() ? List.of(BigDecimal.ONE) : WrittenNumber.meanings(cell, "");
        Optional<Integer> pieces = meanings.stream()
                .filter(number -> number.stripTrailingZeros().scale() <= 0
                        && number.signum() > 0
                        && number.compareTo(BigDecimal.valueOf(PIECES_MAX)) <= 0)
                .map(BigDecimal::intValueExact)
                .findFirst();
        if (pieces.isEmpty()) {
            check.fault(row.fault(SheetColumns.QUANTITY, "sheet.quantity", PIECES_MAX));
        } else if (pieces.get() > 1
                && (target.allotment().hasMarks()
                        || (target.tracing() != TracingMode.LOT
                                && !row.text(SheetColumns.SERIAL).isEmpty()))) {
            check.fault(row.fault(SheetColumns.QUANTITY, "sheet.one-piece"));
        }
        return pieces.orElse(1);
    }
}
