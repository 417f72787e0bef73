package com.jitrace.app.table;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the first sheet of a workbook (XLSX, ISO/IEC 29500-1) as texts. For safety it evaluates no formulas, resolves no XML entities, and stops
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

    private static final String WORKBOOK = "xl/workbook.xml";
    private static final String RELATIONSHIPS = "xl/_rels/workbook.xml.rels";
    private static final String SHEET = "xl/worksheets/sheet1.xml";
    private static final String STRINGS = "xl/sharedStrings.xml";
    private static final MathContext SHOWN = new MathContext(15);

    private final List<String> strings;
    private final List<List<String>> rows = new ArrayList<>();
    private final int rowsMax;
    private final int columnsMax;
    private int bytesLeft = TABLE_BYTES_MAX;

    private Spreadsheet(List<String> strings, int rowsMax, int columnsMax) {
        this.strings = strings;
        this.rowsMax = rowsMax;
        this.columnsMax = columnsMax;
    }

    /** Whether these bytes are a ZIP file, as every workbook is. */
    public static boolean looksLike(byte[] bytes) {
        return bytes.length > 4 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3 && bytes[3] == 4;
    }

    /** The rows of the first sheet; empty when the file is no workbook or exceeds a limit. */
    public static Optional<List<List<String>>> read(byte[] bytes, int rowsMax, int columnsMax) {
        WorkbookParts parts = new WorkbookParts(bytes);
        try {
            String first = firstSheet(parts);
            List<String> shared = parts.read(STRINGS, xml -> strings(xml, rowsMax * columnsMax))
                    .orElse(List.of());
            Spreadsheet reader = new Spreadsheet(shared, rowsMax, columnsMax);
            return parts.read(first, reader::sheet).filter(whole -> whole).map(whole -> reader.rows);
        } catch (IOException | XMLStreamException | IllegalArgumentException e) {
            return Optional.empty(); // the caller explains the expected format
        }
    }

    /**
     * Path of the sheet that the workbook lists first. It need not be sheet1, because spreadsheet programs keep the numbers when sheets are moved or
     * deleted.
     */
    private static String firstSheet(WorkbookParts parts) throws IOException, XMLStreamException {
        Optional<String> id = parts.read(WORKBOOK, sheets -> attribute(sheets, "sheet", sheet -> true, "id"))
                .flatMap(found -> found);
        if (id.isEmpty()) {
            return SHEET;
        }
        Predicate<XMLStreamReader> named = one -> id.get().equals(one.getAttributeValue(null, "Id"));
        return parts.read(RELATIONSHIPS, targets -> attribute(targets, "Relationship", named, "Target"))
                .flatMap(found -> found)
                .map(target -> target.startsWith("/") ? target.substring(1) : "xl/" + target)
                .orElse(SHEET);
    }

    /** An attribute of the first element that fits. */
    private static Optional<String> attribute(
            XMLStreamReader xml, String element, Predicate<XMLStreamReader> fits, String name)
            throws XMLStreamException {
        return goTo(xml, element, fits) ? Optional.ofNullable(xml.getAttributeValue(null, name)) : Optional.empty();
    }

    private static boolean goTo(XMLStreamReader xml, String element, Predicate<XMLStreamReader> fits)
            throws XMLStreamException {
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT
                    && xml.getLocalName().equals(element)
                    && fits.test(xml)) {
                return true;
            }
        }
        return false;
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
                return text.toString();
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

    /** False when the sheet exceeds a limit. */
    private boolean sheet(XMLStreamReader xml) throws XMLStreamException {
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                if (xml.getLocalName().equals("row")) {
                    if (rows.size() == rowsMax) {
                        return false;
                    }
                    rows.add(new ArrayList<>());
                } else if (xml.getLocalName().equals("c") && !cell(xml)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean cell(XMLStreamReader xml) throws XMLStreamException {
        List<String> row = rows.get(rows.size() - 1);
        String place = xml.getAttributeValue(null, "r");
        int column = place == null ? row.size() : column(place);
        if (column >= columnsMax || column < row.size()) {
            return false;
        }
        String type = xml.getAttributeValue(null, "t");
        String value = value(xml, type == null ? "n" : type);
        bytesLeft -= utf8Bytes(value);
        if (bytesLeft < 0) {
            return false;
        }
        while (row.size() < column) {
            row.add("");
        }
        row.add(value);
        return true;
    }

    /** Column number of a cell reference, counted from 0: A1 is 0, AA1 is 26. */
    private static int column(String place) {
        int column = 0;
        for (int i = 0; i < place.length() && Character.isLetter(place.charAt(i)); i++) {
            column = Math.min(1_000_000, column * 26 + (place.charAt(i) - 'A' + 1));
        }
        return column - 1;
    }

    private String value(XMLStreamReader xml, String type) throws XMLStreamException {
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
            case "n" -> number(value);
            default -> value;
        };
    }

    /** The number without an exponent. Its length is judged first, because eleven characters can stand for a thousand million digits. */
    private static String number(String written) {
        if (written.length() > NUMBER_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a number of " + written.length() + " characters");
        }
        BigDecimal number = new BigDecimal(written);
        long exponent = (long) number.precision() - number.scale() - 1;
        if (number.signum() == 0) {
            return "0";
        } else if (Math.abs(exponent) > EXPONENT_MAX) {
            throw new IllegalArgumentException("a number with the exponent " + exponent);
        }
        return number.round(SHOWN).stripTrailingZeros().toPlainString();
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
