package com.jitrace.app.table;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Takes the visible sheets of a workbook (XLSX, ISO/IEC 29500-1) from fastexcel. Formulas count by their stored results. */
public final class XlsxWorkbookReader {
    /** Most bytes of all cells as UTF-8. Cells can share a text, so a table can be much larger than its file. */
    public static final int TABLE_BYTES_MAX = 12 * 1024 * 1024;

    /** A character that XML cannot carry (ST_Xstring). */
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    private final ReadableWorkbook workbook;
    private final WorkbookSheetMetadata layouts;
    private final WorkbookSharedStrings shared;
    private final WorkbookSheets sheets;
    private final Map<Integer, CellFormat> formats = new HashMap<>();

    private XlsxWorkbookReader(
            ReadableWorkbook workbook,
            WorkbookSheetMetadata layouts,
            WorkbookSharedStrings shared,
            ImportTableLimits kind) {
        this.shared = shared;
        this.layouts = layouts;
        this.workbook = workbook;
        this.sheets = new WorkbookSheets(kind);
    }

    /** Whether these bytes are a ZIP file, as every workbook is. */
    static boolean looksLike(byte[] bytes) {
        return bytes.length > 4 && ReadableWorkbook.isOOXMLZipHeader(bytes);
    }

    /** The first of the sheets that look most like a table of this kind. */
    static SpreadsheetTableLocator read(byte[] bytes, ImportTableLimits kind) throws UnreadableTableException {
        WorkbookSheetMetadata layouts = new WorkbookSheetMetadata();
        WorkbookSharedStrings shared = new WorkbookSharedStrings();
        try (ReadableWorkbook workbook = BoundedWorkbook.open(
                bytes,
                Math.min(ImportTableLimits.CELLS_MAX, (kind.rowsMax() + 1) * kind.columnsMax()),
                layouts,
                shared)) {
            return new XlsxWorkbookReader(workbook, layouts, shared, kind).best();
        } catch (IOException | XMLStreamException | RuntimeException e) {
            // the library reports a damaged file by unchecked exceptions of many kinds
            throw new UnreadableTableException("table.workbook", TABLE_BYTES_MAX >> 20);
        }
    }

    private SpreadsheetTableLocator best() throws IOException, UnreadableTableException {
        List<Sheet> visible = workbook.getSheets()
                .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                .limit(WorkbookSheets.SHEETS_MAX)
                .toList();
        for (Sheet sheet : visible) {
            try (Stream<Row> rows = sheet.openStream()) {
                sheets.add(
                        Optional.of(sheet.getName()).filter(name -> visible.size() > 1),
                        layouts.merged(sheet),
                        () -> fill(rows.iterator()));
            }
        }
        return sheets.best();
    }

    private void fill(Iterator<Row> rows) throws IOException, UnreadableTableException {
        int line = 0;
        while (rows.hasNext()) {
            Row row = rows.next();
            line = Math.max(line + 1, row.getRowNum());
            for (Cell cell : row) {
                if (cell != null) {
                    sheets.put(line, cell.getColumnIndex(), text(cell));
                }
            }
            sheets.endRow(line, row.isHidden());
        }
    }

    private boolean lacksResult(Cell cell) {
        if (cell.getFormula() == null) {
            return false;
        }
        return cell.getValue() instanceof BigDecimal number
                ? number.signum() == 0 && layouts.isComputedOnOpening()
                : cell.getValue() == null;
    }

    private String text(Cell cell) {
        if (lacksResult(cell)) {
            return ImportTable.NOT_COMPUTED;
        } else if (cell.getValue() instanceof BigDecimal number) {
            return format(cell).showStored(number, workbook.isDate1904());
        } else if (cell.getValue() instanceof Boolean yes) {
            return yes ? "TRUE" : "FALSE";
        }
        return ESCAPE.matcher(shared.resolve(Objects.requireNonNullElse(cell.getRawValue(), "")))
                .replaceAll(one -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(one.group(1), 16))));
    }

    private CellFormat format(Cell cell) {
        String code = cell.getDataFormatString();
        return formats.computeIfAbsent(
                Objects.requireNonNullElse(cell.getDataFormatId(), -1),
                id -> code == null ? layouts.regionalFormats().of(id) : new CellFormat(code));
    }
}
