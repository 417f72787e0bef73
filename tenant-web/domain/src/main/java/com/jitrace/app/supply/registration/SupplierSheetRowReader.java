package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.NumberParser;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the rows of a supplier's sheet, and reports the faults that need no look at stored parts. */
record SupplierSheetRowReader(ImportFileCheck check, SupplierSheetTarget target, UploadedZip archive) {
    private static final String NO_ITEM = "00000/0";
    private static final int PIECES_MAX = 100_000;

    List<SupplierSheetRow> read() {
        Map<Object, Integer> firstLines = new HashMap<>();
        List<SupplierSheetRow> rows = new ArrayList<>();
        DecimalMark decimalMark = DecimalMark.of(check.file().table());
        LotDateColumns dateColumns = new LotDateColumns(check);
        for (FieldRow row : check.wholeRows()) {
            Optional<SupplierSheetRow> read = read(row, decimalMark, days(row, dateColumns));
            read.map(one -> firstLines.putIfAbsent(
                            one.mark().<Object>map(mark -> mark).orElse(one.key()), row.line()))
                    .ifPresent(first -> check.fault(row.fault(
                            SupplierSheetColumns.SERIAL,
                            target.allotment().hasMarks() ? "sheet.mark-twice" : "sheet.part-twice",
                            first)));
            read.filter(any -> !check.hasFault(row.line())).ifPresent(rows::add);
        }
        return rows;
    }

    private Optional<SupplierSheetRow> read(FieldRow row, DecimalMark decimalMark, LotDates days) {
        String serial = row.text(SupplierSheetColumns.SERIAL);
        if (serial.isEmpty() && (target.allotment().hasMarks() || lot(row).isEmpty())) {
            check.fault(row.fault(
                    SupplierSheetColumns.SERIAL, target.allotment().hasMarks() ? "sheet.no-mark" : "sheet.no-number"));
            return Optional.empty();
        }
        Optional<PrintedSerial> mark = target.allotment().hasMarks()
                ? SupplierLabelAdopter.readMark(row.line(), serial, check::fault)
                : Optional.empty();
        UploadedZip.Found certificate = certificate(row);
        Map<String, MeasuredText> values = new LinkedHashMap<>();
        target.specification()
                .characteristics()
                .forEach(one -> values.put(one.name(), SupplierSheetColumns.cell(row, one)));
        PartRecordCheck.Result result = new PartRecordCheck(
                        target.specification(), target.part().id(), row.line(), decimalMark)
                .check(
                        NO_ITEM,
                        new PartRecordCheck.Typed(
                                mark.flatMap(PrintedSerial::number).orElse(serial), certificate.hash(), values),
                        lot(row));
        // the gate decides about a deviation
        result.faults().stream()
                .filter(fault -> !PartRecordFaultCode.isDeviation(fault))
                .forEach(check::fault);
        int pieces = pieces(row);
        String heat = heatBesideLot(row);
        return result.record()
                .map(record -> new SupplierSheetRow(
                        row.line(),
                        record.fromHeat(heat),
                        pieces,
                        days,
                        mark,
                        certificate.name(),
                        !result.faults().isEmpty()));
    }

    private LotDates days(FieldRow row, LotDateColumns columns) {
        LotDates days = columns.days(row, fault -> check.fault(fault.inLine(row.line())));
        if (lot(row).isEmpty() && days.expires().or(days::bestBefore).isPresent()) {
            check.fault(row.fault(SupplierSheetColumns.LOT, "capture.expiry-needs-lot"));
        }
        return lot(row).isEmpty() ? LotDates.NONE : days;
    }

    /** A sheet without lots has the heat as the lot. */
    private static String lot(FieldRow row) {
        String lot = row.text(SupplierSheetColumns.LOT);
        return lot.isEmpty() ? row.text(SupplierSheetColumns.HEAT) : lot;
    }

    private String heatBesideLot(FieldRow row) {
        String heat = row.text(SupplierSheetColumns.LOT).isEmpty() ? "" : row.text(SupplierSheetColumns.HEAT);
        if (heat.length() > PartMeasurementRecord.SERIAL_CHARACTERS_MAX) {
            check.fault(PartRecordFaultCode.SERIAL_LONG.fault(row.line(), SupplierSheetColumns.HEAT, heat, ""));
            return "";
        }
        return PartRecordCheck.plain(heat);
    }

    private UploadedZip.Found certificate(FieldRow row) {
        String cell = row.text(SupplierSheetColumns.CERTIFICATE);
        UploadedZip.Found none = new UploadedZip.Found("", "");
        return switch (cell.isEmpty() ? none : archive.find(cell)) {
            case UploadedZip.Found found when cell.isEmpty() || !found.name().isEmpty() -> found;
            case UploadedZip.Found onlyItsHash -> {
                check.fault(row.fault(SupplierSheetColumns.CERTIFICATE, "archive.no-such-file", cell));
                yield none;
            }
            case UploadedZip.Missing missing -> {
                check.fault(new FieldFault(row.line(), SupplierSheetColumns.CERTIFICATE, missing.why())
                        .withCode(missing.code()));
                yield none;
            }
        };
    }

    private int pieces(FieldRow row) {
        String cell = row.text(SupplierSheetColumns.QUANTITY);
        List<BigDecimal> meanings = cell.isEmpty() ? List.of(BigDecimal.ONE) : NumberParser.meanings(cell);
        Optional<Integer> pieces = meanings.stream()
                .filter(number -> number.stripTrailingZeros().scale() <= 0
                        && number.signum() > 0
                        && number.compareTo(BigDecimal.valueOf(PIECES_MAX)) <= 0)
                .map(BigDecimal::intValueExact)
                .findFirst();
        if (pieces.isEmpty()) {
            check.fault(row.fault(SupplierSheetColumns.QUANTITY, "sheet.quantity", PIECES_MAX));
        } else if (pieces.get() > 1
                && (target.allotment().hasMarks()
                        || (target.tracing() != TracingMode.LOT
                                && !row.text(SupplierSheetColumns.SERIAL).isEmpty()))) {
            check.fault(row.fault(SupplierSheetColumns.QUANTITY, "sheet.one-piece"));
        }
        return pieces.orElse(1);
    }
}
