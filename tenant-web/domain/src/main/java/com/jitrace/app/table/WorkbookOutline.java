package com.jitrace.app.table;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** What a workbook says about its sheets, its calendar and the formats of its cells. */
final class WorkbookOutline {
    /** Most visible sheets that are searched for the table. */
    private static final int SHEETS_MAX = 8;

    /** Most formats of cells, as in spreadsheet programs. */
    private static final int STYLES_MAX = 65_536;

    private static final int NUMBER_FORMATS_MAX = 1_000;
    private static final int DAYS_FROM_1900_TO_1904 = 1_462;

    record SheetPart(String name, String path) {}

    private final Map<String, String> namesById = new LinkedHashMap<>();
    private final Map<String, String> pathsById = new HashMap<>();
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private final List<CellFormat> styles = new ArrayList<>();
    private int daysLater;
    private boolean inCellStyles;

    WorkbookOutline(WorkbookParts parts) throws IOException, XMLStreamException, UnreadableTable {
        for (String part : List.of("xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/styles.xml")) {
            parts.read(part, xml -> {
                while (xml.hasNext()) {
                    if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                        element(xml);
                    }
                }
                return true;
            });
        }
    }

    private void element(XMLStreamReader xml) {
        String name = xml.getLocalName();
        if (name.equals("workbookPr") && attribute(xml, "date1904", "").matches("1|true")) {
            daysLater = DAYS_FROM_1900_TO_1904;
        } else if (name.equals("sheet")
                && attribute(xml, "state", "visible").equals("visible")
                && namesById.size() < SHEETS_MAX) {
            namesById.put(attribute(xml, "id", ""), attribute(xml, "name", ""));
        } else if (name.equals("Relationship") && namesById.containsKey(attribute(xml, "Id", ""))) {
            String target = attribute(xml, "Target", "");
            pathsById.put(attribute(xml, "Id", ""), target.startsWith("/") ? target.substring(1) : "xl/" + target);
        } else if (name.equals("numFmt") && formats.size() < NUMBER_FORMATS_MAX) {
            formats.put(
                    Integer.valueOf(attribute(xml, "numFmtId", "0")), new CellFormat(attribute(xml, "formatCode", "")));
        } else if (name.endsWith("Xfs")) {
            inCellStyles = name.equals("cellXfs");
        } else if (name.equals("xf") && inCellStyles && styles.size() < STYLES_MAX) {
            styles.add(formats.computeIfAbsent(Integer.valueOf(attribute(xml, "numFmtId", "0")), CellFormat::builtIn));
        }
    }

    static String attribute(XMLStreamReader xml, String name, String otherwise) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), otherwise);
    }

    /** The visible sheets in their order. */
    List<SheetPart> sheets() {
        return pathsById.isEmpty()
                ? List.of(new SheetPart("", "xl/worksheets/sheet1.xml"))
                : namesById.entrySet().stream()
                        .map(one -> new SheetPart(one.getValue(), pathsById.getOrDefault(one.getKey(), "")))
                        .toList();
    }

    String show(BigDecimal number, int style) {
        return (style >= 0 && style < styles.size() ? styles.get(style) : CellFormat.GENERAL).show(number, daysLater);
    }
}
