package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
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

/**
 * Takes the visible sheets of a workbook (XLSX, ISO/IEC 29500-1) from fastexcel as texts, and stops when the cells have more text than the limit.
 * Formulas count by their stored results, hidden rows are left out, and merged cells count for each of their rows.
 * Numbers are rounded to 15 significant digits, as spreadsheet programs show them.
 */
public final class Spreadsheet {
    /** Most bytes of all cells as UTF-8. Cells can share a text, so a table can be much larger than its file. */
    public static final int TABLE_BYTES_MAX = 12 * 1024 * 1024;

    /** Most visible sheets that are searched for the table. */
    private static final int SHEETS_MAX = 8;

    /** The numbers of a workbook are 64-bit ones (xsd:double), which end here. A larger exponent would be written out as so many zeros. */
    private static final int EXPONENT_MAX = 308;

    private static final int DAYS_FROM_1900_TO_1904 = 1_462;

    /** A character that XML cannot carry (ST_Xstring). */
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    private static final MathContext SHOWN = new MathContext(15);

    private final ReadableWorkbook workbook;
    private final SheetLayouts layouts;
    private final SharedTexts shared;
    private final TableKind kind;
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private int bytesLeft = TABLE_BYTES_MAX;

    private Spreadsheet(ReadableWorkbook workbook, SheetLayouts layouts, SharedTexts shared, TableKind kind) {
        this.shared = shared;
        this.layouts = layouts;
        this.workbook = workbook;
        this.kind = kind;
    }

    /** Whether these bytes are a ZIP file, as every workbook is. */
    static boolean looksLike(byte[] bytes) {
        return bytes.length > 4 && ReadableWorkbook.isOOXMLZipHeader(bytes);
    }

    /** The first of the sheets that look most like a table of this kind. */
    static Grid read(byte[] bytes, TableKind kind) throws UnreadableTable {
        SheetLayouts layouts = new SheetLayouts();
        SharedTexts shared = new SharedTexts();
        try (ReadableWorkbook workbook = BoundedWorkbook.open(
                bytes, Math.min(TableKind.CELLS_MAX, (kind.rowsMax() + 1) * kind.columnsMax()), layouts, shared)) {
            return new Spreadsheet(workbook, layouts, shared, kind).best();
        } catch (IOException | XMLStreamException | RuntimeException e) {
            // the library reports a damaged file by unchecked exceptions of many kinds
            throw new UnreadableTable("table.workbook", TABLE_BYTES_MAX >> 20);
        }
    }

    private Grid best() throws IOException, UnreadableTable {
        List<Sheet> sheets = workbook.getSheets()
                .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                .limit(SHEETS_MAX)
                .toList();
        Grid best = null;
        Optional<UnreadableTable> beyondLimit = Optional.empty();
        for (Sheet sheet : sheets) {
            Grid grid = new Grid(kind, true);
            Optional<UnreadableTable> fault = Optional.empty();
            try (Stream<Row> rows = sheet.openStream()) {
                fill(grid, rows.iterator(), layouts.merged(sheet));
            } catch (UnreadableTable e) {
                fault = Optional.of(e); // counts only if this sheet is the table
            }
            if (sheets.size() > 1) {
                grid.note(Sentence.of("table.sheet", sheet.getName()));
            }
            if (best == null || grid.likeness() > best.likeness()) {
                best = grid;
                beyondLimit = fault;
            }
        }
        if (best == null || beyondLimit.isPresent()) {
            throw beyondLimit.orElseGet(() -> new UnreadableTable("table.empty"));
        }
        return best;
    }

    private void fill(Grid grid, Iterator<Row> rows, MergedCells merged) throws IOException, UnreadableTable {
        int line = 0;
        int hidden = 0;
        while (rows.hasNext()) {
            Row row = rows.next();
            line = Math.max(line + 1, row.getRowNum());
            List<String> texts = new ArrayList<>();
            for (Cell cell : row) {
                if (cell != null) {
                    put(texts, cell.getColumnIndex(), text(cell), line);
                }
            }
            for (Map.Entry<Integer, String> cell : merged.fromAbove(line, texts).entrySet()) {
                put(texts, cell.getKey(), cell.getValue(), line);
            }
            if (!row.isHidden()) {
                grid.add(line, texts);
            } else if (!texts.stream().allMatch(String::isBlank)) {
                hidden++;
            }
        }
        if (hidden > 0) {
            grid.note(Sentence.of("table.hidden", hidden));
        }
    }

    private void put(List<String> row, int column, String text, int line) throws IOException, UnreadableTable {
        bytesLeft -= utf8Bytes(text);
        if (bytesLeft < 0) {
            throw new IOException("the cells have more than " + TABLE_BYTES_MAX + " bytes of text");
        }
        if (column < kind.columnsMax()) {
            row.addAll(Collections.nCopies(Math.max(0, column + 1 - row.size()), ""));
            row.set(column, text);
        } else if (!text.isBlank()) {
            throw new UnreadableTable("table.too-many-columns", line, kind.columnsMax());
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
            return Table.NOT_COMPUTED;
        } else if (cell.getValue() instanceof BigDecimal number) {
            return format(cell).show(rounded(number), workbook.isDate1904() ? DAYS_FROM_1900_TO_1904 : 0);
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
                id -> code == null ? CellFormat.regional(id) : new CellFormat(code));
    }

    /** The exponent is judged first, because eleven characters can stand for a thousand million digits. */
    private static BigDecimal rounded(BigDecimal number) {
        long exponent = (long) number.precision() - number.scale() - 1;
        if (number.signum() == 0) {
            return BigDecimal.ZERO;
        } else if (Math.abs(exponent) > EXPONENT_MAX) {
            throw new IllegalArgumentException("a number with the exponent " + exponent);
        }
        return number.round(SHOWN).stripTrailingZeros();
    }

    /** At least as many bytes as the text has in UTF-8, without encoding it. */
    private static int utf8Bytes(String text) {
        int bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
        }
        return bytes;
    }
}
