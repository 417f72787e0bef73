package com.jitrace.app.table;

import com.jitrace.app.text.Sentence;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the visible sheets of a workbook (XLSX, ISO/IEC 29500-1) as texts. For safety it evaluates no formulas, resolves no XML entities, and stops
 * when the cells have more text than the limit. Numbers are rounded to 15 significant digits, as spreadsheet programs show them.
 */
public final class Spreadsheet {
    /** Most bytes of all cells as UTF-8. Cells can share a text, so a table can be much larger than its file. */
    public static final int TABLE_BYTES_MAX = 12 * 1024 * 1024;

    /** Longest text of a cell, as in spreadsheet programs. */
    public static final int CELL_CHARACTERS_MAX = 32_767;

    /** Longest number as the file writes it. */
    private static final int NUMBER_CHARACTERS_MAX = 64;

    /** The numbers of a workbook are 64-bit ones (xsd:double), which end here. A larger exponent would be written out as so many zeros. */
    private static final int EXPONENT_MAX = 308;

    /** A character that XML cannot carry (ST_Xstring). */
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    private static final String STRINGS = "xl/sharedStrings.xml";
    private static final MathContext SHOWN = new MathContext(15);

    private final List<String> strings;
    private final WorkbookOutline outline;
    private final TableKind kind;
    private int bytesLeft = TABLE_BYTES_MAX;

    private Spreadsheet(List<String> strings, WorkbookOutline outline, TableKind kind) {
        this.strings = strings;
        this.outline = outline;
        this.kind = kind;
    }

    /** Whether these bytes are a ZIP file, as every workbook is. */
    static boolean looksLike(byte[] bytes) {
        return bytes.length > 4 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3 && bytes[3] == 4;
    }

    /** The first of the sheets that look most like a table of this kind. */
    static Grid read(byte[] bytes, TableKind kind) throws UnreadableTable {
        WorkbookParts parts = new WorkbookParts(bytes);
        try {
            WorkbookOutline outline = new WorkbookOutline(parts);
            List<String> shared = parts.read(STRINGS, xml -> strings(xml, (kind.rowsMax() + 1) * kind.columnsMax()))
                    .orElse(List.of());
            return new Spreadsheet(shared, outline, kind).best(parts);
        } catch (IOException | XMLStreamException | IllegalArgumentException e) {
            throw new UnreadableTable("table.workbook", TABLE_BYTES_MAX >> 20);
        }
    }

    private Grid best(WorkbookParts parts) throws IOException, XMLStreamException, UnreadableTable {
        Grid best = null;
        Optional<UnreadableTable> beyondLimit = Optional.empty();
        for (WorkbookOutline.SheetPart sheet : outline.sheets()) {
            Grid grid = new Grid(kind, true);
            Optional<UnreadableTable> fault = Optional.empty();
            try {
                if (parts.read(sheet.path(), xml -> fill(grid, xml)).isEmpty()) {
                    continue;
                }
            } catch (UnreadableTable e) {
                fault = Optional.of(e); // counts only if this sheet is the table
            }
            if (outline.sheets().size() > 1) {
                grid.note(Sentence.of("table.sheet", sheet.name()));
            }
            if (best == null || grid.likeness() > best.likeness()) {
                best = grid;
                beyondLimit = fault;
            }
        }
        if (best == null || beyondLimit.isPresent()) {
            throw beyondLimit.orElseGet(() -> new UnreadableTable("table.other-format"));
        }
        return best;
    }

    private static List<String> strings(XMLStreamReader xml, int stringsMax) throws XMLStreamException {
        List<String> strings = new ArrayList<>();
        int bytesLeft = TABLE_BYTES_MAX;
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT
                    && xml.getLocalName().equals("si")) {
                String text = text(xml, "si");
                bytesLeft -= utf8Bytes(text);
                if (bytesLeft < 0 || strings.size() == stringsMax) {
                    throw new XMLStreamException("the cells share too many texts");
                }
                strings.add(text);
            }
        }
        return strings;
    }

    /** The text of an element without its phonetic hints (rPh). */
    private static String text(XMLStreamReader xml, String until) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        boolean spoken = false;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals(until)) {
                return ESCAPE.matcher(text)
                        .replaceAll(one ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(one.group(1), 16))));
            } else if (event == XMLStreamConstants.START_ELEMENT
                    && xml.getLocalName().equals("t")) {
                String run = characters(xml);
                text.append(spoken ? "" : run);
                checkLength(text);
            } else if (event == XMLStreamConstants.START_ELEMENT || event == XMLStreamConstants.END_ELEMENT) {
                spoken = event == XMLStreamConstants.START_ELEMENT
                        && xml.getLocalName().equals("rPh");
            }
        }
        throw new XMLStreamException("an element does not end: " + until);
    }

    /** The text of an element without children. {@code getElementText} would collect it before its length could be judged. */
    private static String characters(XMLStreamReader xml) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        for (int event = xml.next(); event != XMLStreamConstants.END_ELEMENT; event = xml.next()) {
            if (event == XMLStreamConstants.START_ELEMENT || event == XMLStreamConstants.ENTITY_REFERENCE) {
                throw new XMLStreamException("a text has parts: " + xml.getLocalName());
            } else if (xml.hasText() && event != XMLStreamConstants.COMMENT) {
                text.append(xml.getText());
                checkLength(text);
            }
        }
        return text.toString();
    }

    private static void checkLength(StringBuilder text) throws XMLStreamException {
        if (text.length() > CELL_CHARACTERS_MAX) {
            throw new XMLStreamException("a cell has more than " + CELL_CHARACTERS_MAX + " characters");
        }
    }

    /** A workbook leaves out empty rows and cells, so the others name their place. */
    private Grid fill(Grid grid, XMLStreamReader xml) throws XMLStreamException, UnreadableTable {
        List<String> row = new ArrayList<>();
        int line = 0;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("row")) {
                line = Math.max(line + 1, Integer.parseInt(WorkbookOutline.attribute(xml, "r", "0")));
            } else if (event == XMLStreamConstants.START_ELEMENT
                    && xml.getLocalName().equals("c")) {
                cell(xml, row, line);
            } else if (event == XMLStreamConstants.END_ELEMENT
                    && xml.getLocalName().equals("row")) {
                grid.add(line, row);
                row.clear();
            }
        }
        return grid;
    }

    private void cell(XMLStreamReader xml, List<String> row, int line) throws XMLStreamException, UnreadableTable {
        String place = xml.getAttributeValue(null, "r");
        int column = place == null ? row.size() : column(place);
        String value = value(
                xml,
                WorkbookOutline.attribute(xml, "t", "n"),
                Integer.parseInt(WorkbookOutline.attribute(xml, "s", "0")));
        bytesLeft -= utf8Bytes(value);
        if (bytesLeft < 0 || column < row.size()) {
            throw new XMLStreamException("too much text, or cells out of order");
        }
        if (column < kind.columnsMax()) {
            row.addAll(Collections.nCopies(column - row.size(), ""));
            row.add(value);
        } else if (!value.isBlank()) {
            throw new UnreadableTable("table.too-many-columns", line, kind.columnsMax());
        }
    }

    /** Column number of a cell reference, counted from 0: A1 is 0, AA1 is 26. */
    private static int column(String place) {
        int column = 0;
        for (int i = 0; i < place.length() && Character.isLetter(place.charAt(i)); i++) {
            column = Math.min(1_000_000, column * 26 + (place.charAt(i) - 'A' + 1));
        }
        return column - 1;
    }

    private String value(XMLStreamReader xml, String type, int style) throws XMLStreamException {
        if (type.equals("inlineStr")) {
            return text(xml, "c");
        }
        String value = "";
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("v")) {
                value = characters(xml);
            } else if (event == XMLStreamConstants.END_ELEMENT
                    && xml.getLocalName().equals("c")) {
                break;
            }
        }
        if (value.isEmpty()) {
            return "";
        }
        return switch (type) {
            case "s" -> shared(value);
            case "n" -> outline.show(number(value), style);
            case "b" -> value.equals("0") ? "FALSE" : "TRUE";
            default -> value;
        };
    }

    /** The length of a number is judged first, because eleven characters can stand for a thousand million digits. */
    private static BigDecimal number(String written) {
        if (written.length() > NUMBER_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a number of " + written.length() + " characters");
        }
        BigDecimal number = new BigDecimal(written);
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

    private String shared(String index) {
        int at = Integer.parseInt(index);
        if (at < 0 || at >= strings.size()) {
            throw new IllegalArgumentException("no string " + index + " in the workbook");
        }
        return strings.get(at);
    }
}
