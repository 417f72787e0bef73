package com.jitrace.app.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.Record;
import org.apache.poi.hssf.record.RecordFactoryInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.poifs.filesystem.DocumentInputStream;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.FormulaError;
import org.dhatim.fastexcel.reader.CellRangeAddress;
import org.jspecify.annotations.Nullable;

/**
 * Takes the visible sheets of a workbook of Excel 97 to 2003 (XLS) from Apache POI, record by record. It is read twice, because a sheet names its
 * merged cells after its rows.
 */
final class XlsWorkbookReader {
    /** The library keeps each in some 150 bytes, and a file of 10 MiB can have millions. */
    static final int SHARED_TEXTS_MAX = 300_000;

    private static final int ALL_SHEETS_MAX = 1_000;
    private static final int RECORD_HEAD_BYTES = 4;
    private static final int MERGED_RANGES_MAX = 200_000;

    /** A sheet whose cells are not stored row by row is sorted in memory. */
    private static final int UNORDERED_CELLS_MAX = 300_000;

    private record SheetLayout(BitSet hiddenRows, List<CellRangeAddress> merged, boolean isRowByRow) {}

    /** A cell, or the text that the formula in it has as its result. */
    private record PlacedRecord(int row, Record record) {}

    private final WorkbookSheets sheets;
    private final List<BoundSheetRecord> names = new ArrayList<>();
    private final List<SheetLayout> layouts = new ArrayList<>();
    private final List<Integer> formatsOfStyles = new ArrayList<>();
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private final RegionalCellFormats regionalFormats = new RegionalCellFormats();
    private SSTRecord shared = new SSTRecord();
    private boolean from1904;

    private XlsWorkbookReader(ImportTableLimits kind) {
        sheets = new WorkbookSheets(kind);
    }

    /** Whether these bytes are a compound file, as such workbooks are. */
    static boolean looksLike(byte[] bytes) {
        return FileMagic.valueOf(bytes) == FileMagic.OLE2;
    }

    static SpreadsheetTableLocator read(byte[] bytes, ImportTableLimits kind) throws UnreadableTableException {
        try (POIFSFileSystem file = new POIFSFileSystem(new ByteArrayInputStream(bytes))) {
            // a text document, or a newer workbook with a password
            if (!file.getRoot().hasEntryCaseInsensitive("Workbook")) {
                throw new UnreadableTableException("table.other-format");
            }
            requireLimits(file.createDocumentInputStream("Workbook"));
            XlsWorkbookReader workbook = new XlsWorkbookReader(kind);
            workbook.survey(records(file));
            return workbook.best(records(file));
        } catch (IOException | RuntimeException e) {
            // the library reports a damaged file by unchecked exceptions of many kinds
            throw new UnreadableTableException("table.workbook", XlsxWorkbookReader.TABLE_BYTES_MAX >> 20);
        }
    }

    /** Reads only the heads of the records, before the library holds any. Those of an encrypted workbook say nothing about its size. */
    private static void requireLimits(DocumentInputStream in) throws IOException, UnreadableTableException {
        int sheets = 0;
        while (in.available() >= RECORD_HEAD_BYTES) {
            int type = in.readUShort();
            ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readUShort())).order(ByteOrder.LITTLE_ENDIAN);
            if (type == FilePassRecord.sid) {
                throw new UnreadableTableException("table.other-format");
            } else if (type == SSTRecord.sid && body.getInt(Integer.BYTES) > SHARED_TEXTS_MAX) {
                throw new UnreadableTableException("table.binary-too-large", SHARED_TEXTS_MAX);
            } else if (type == BoundSheetRecord.sid && ++sheets > ALL_SHEETS_MAX) {
                throw new IOException("more than " + ALL_SHEETS_MAX + " sheets");
            }
        }
    }

    private static RecordFactoryInputStream records(POIFSFileSystem file) throws IOException {
        return new RecordFactoryInputStream(file.createDocumentInputStream("Workbook"), false);
    }

    /** Null at the end of the present part. The records of the charts in it are passed over. */
    private static @Nullable Record next(RecordFactoryInputStream records) throws IOException {
        int depth = 0;
        for (Record record = records.nextRecord(); record != null; record = records.nextRecord()) {
            if (record instanceof BOFRecord) {
                depth++;
            } else if (record instanceof EOFRecord && depth-- == 0) {
                return null;
            } else if (depth == 0 && !(record instanceof EOFRecord)) {
                return record;
            }
        }
        throw new IOException("the workbook ends within a sheet");
    }

    private static void begin(RecordFactoryInputStream records) throws IOException {
        if (!(records.nextRecord() instanceof BOFRecord)) {
            throw new IOException("a sheet is missing");
        }
    }

    private void survey(RecordFactoryInputStream records) throws IOException {
        begin(records);
        for (Record record = next(records); record != null; record = next(records)) {
            if (record instanceof BoundSheetRecord sheet) {
                names.add(sheet);
            } else if (record instanceof ExtendedFormatRecord style) {
                formatsOfStyles.add((int) style.getFormatIndex());
            } else if (record instanceof FormatRecord format) {
                formats.put(format.getIndexCode(), new CellFormat(format.getFormatString()));
            } else if (record instanceof FontRecord font) {
                regionalFormats.noteFont(Byte.toUnsignedInt(font.getCharset()));
            } else if (record instanceof DateWindow1904Record calendar) {
                from1904 = calendar.getWindowing() == 1;
            }
        }
        names.sort(Comparator.comparingInt(BoundSheetRecord::getPositionOfBof));
        while (layouts.size() < names.size()) {
            layouts.add(layout(records));
        }
    }

    private static SheetLayout layout(RecordFactoryInputStream records) throws IOException {
        BitSet hiddenRows = new BitSet();
        List<CellRangeAddress> merged = new ArrayList<>();
        boolean isRowByRow = true;
        int lastRow = 0;
        begin(records);
        for (Record record = next(records); record != null; record = next(records)) {
            if (record instanceof RowRecord row && row.getZeroHeight()) {
                hiddenRows.set(row.getRowNumber());
            } else if (record instanceof CellValueRecordInterface cell) {
                isRowByRow &= cell.getRow() >= lastRow;
                lastRow = cell.getRow();
            } else if (record instanceof MergeCellsRecord cells) {
                IntStream.range(0, cells.getNumAreas())
                        .mapToObj(cells::getAreaAt)
                        .filter(area -> area.getLastRow() > area.getFirstRow())
                        .forEach(area -> merged.add(new CellRangeAddress(
                                area.getFirstRow(), area.getLastRow(), area.getFirstColumn(), area.getLastColumn())));
            }
            if (merged.size() > MERGED_RANGES_MAX) {
                throw new IOException("a sheet has more than " + MERGED_RANGES_MAX + " merged ranges");
            }
        }
        return new SheetLayout(hiddenRows, merged, isRowByRow);
    }

    private SpreadsheetTableLocator best(RecordFactoryInputStream records)
            throws IOException, UnreadableTableException {
        begin(records);
        for (Record record = next(records); record != null; record = next(records)) {
            if (record instanceof SSTRecord texts) {
                shared = texts;
            }
        }
        List<BoundSheetRecord> visible = names.stream()
                .filter(sheet -> !sheet.isHidden() && !sheet.isVeryHidden())
                .limit(WorkbookSheets.SHEETS_MAX)
                .toList();
        for (int at = 0; at < names.size(); at++) {
            SheetLayout layout = layouts.get(at);
            begin(records);
            SheetCells cells = new SheetCells(records, layout);
            if (visible.contains(names.get(at))) {
                sheets.add(
                        Optional.of(names.get(at).getSheetname()).filter(name -> visible.size() > 1),
                        new MergedCells(layout.merged()),
                        cells);
            }
            cells.skipRest();
        }
        return sheets.best();
    }

    /** The records of one sheet. */
    private final class SheetCells implements WorkbookSheets.SheetRows {
        private final RecordFactoryInputStream records;
        private final SheetLayout layout;
        private boolean ended;
        private int line;
        private int column;

        SheetCells(RecordFactoryInputStream records, SheetLayout layout) {
            this.records = records;
            this.layout = layout;
        }

        @Override
        public void read() throws IOException, UnreadableTableException {
            if (layout.isRowByRow()) {
                for (Record record = next(records); record != null; record = next(records)) {
                    put(record);
                }
                ended = true;
            } else {
                for (PlacedRecord placed : sortedByRow()) {
                    put(placed.record());
                }
            }
            moveTo(line + 1);
        }

        private List<PlacedRecord> sortedByRow() throws IOException, UnreadableTableException {
            List<PlacedRecord> cells = new ArrayList<>();
            for (Record record = next(records); record != null; record = next(records)) {
                if (record instanceof CellValueRecordInterface cell) {
                    cells.add(new PlacedRecord(cell.getRow(), record));
                } else if (record instanceof StringRecord && !cells.isEmpty()) {
                    cells.add(new PlacedRecord(cells.getLast().row(), record));
                }
                if (cells.size() > UNORDERED_CELLS_MAX) {
                    throw new UnreadableTableException("table.binary-unordered", UNORDERED_CELLS_MAX);
                }
            }
            ended = true;
            // the sort is stable, so a result stays behind its formula
            cells.sort(Comparator.comparingInt(PlacedRecord::row));
            return cells;
        }

        private void put(Record record) throws IOException, UnreadableTableException {
            if (record instanceof StringRecord result) { // of the formula before it
                sheets.put(line, column, result.getString());
            } else if (record instanceof CellValueRecordInterface cell) {
                moveTo(cell.getRow() + 1);
                column = cell.getColumn();
                sheets.put(line, column, text(cell));
            }
        }

        private void moveTo(int nextLine) throws IOException, UnreadableTableException {
            if (nextLine > line && line > 0) {
                sheets.endRow(line, layout.hiddenRows().get(line - 1));
            }
            line = nextLine;
        }

        void skipRest() throws IOException {
            while (!ended) {
                ended = next(records) == null;
            }
        }
    }

    private String text(CellValueRecordInterface cell) {
        return switch (cell) {
            case LabelSSTRecord text -> shared.getString(text.getSSTIndex()).getString();
            case LabelRecord text -> text.getValue();
            case NumberRecord number -> shown(number.getValue(), cell);
            case BoolErrRecord value ->
                value.isBoolean()
                        ? truth(value.getBooleanValue())
                        : FormulaError.forInt(value.getErrorValue()).getString();
            case FormulaRecord formula -> result(formula);
            default -> "";
        };
    }

    /** Programs that cannot compute formulas ask for that, and store 0 or nothing. */
    private String result(FormulaRecord formula) {
        return switch (formula.getCachedResultType()) {
            case NUMERIC ->
                formula.getValue() == 0 && formula.isCalcOnLoad()
                        ? ImportTable.NOT_COMPUTED
                        : shown(formula.getValue(), formula);
            case BOOLEAN -> truth(formula.getCachedBooleanValue());
            case ERROR -> FormulaError.forInt(formula.getCachedErrorValue()).getString();
            default -> "";
        };
    }

    private static String truth(boolean yes) {
        return yes ? "TRUE" : "FALSE";
    }

    private String shown(double number, CellValueRecordInterface cell) {
        int id = cell.getXFIndex() < formatsOfStyles.size() ? formatsOfStyles.get(cell.getXFIndex()) : 0;
        return formats.computeIfAbsent(id, this::builtIn).showStored(BigDecimal.valueOf(number), from1904);
    }

    private CellFormat builtIn(int id) {
        String code = BuiltinFormats.getBuiltinFormat(id);
        return code == null || code.startsWith("reserved") ? regionalFormats.of(id) : new CellFormat(code);
    }
}
