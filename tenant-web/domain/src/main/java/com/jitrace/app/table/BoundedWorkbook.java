package com.jitrace.app.table;

import static javax.xml.stream.XMLStreamConstants.CHARACTERS;
import static javax.xml.stream.XMLStreamConstants.END_ELEMENT;
import static javax.xml.stream.XMLStreamConstants.ENTITY_REFERENCE;
import static javax.xml.stream.XMLStreamConstants.PROCESSING_INSTRUCTION;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import com.jitrace.app.limit.XmlNameCounter;
import com.jitrace.app.text.NumberParser;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.jspecify.annotations.Nullable;

/**
 * Gives the library a copy of a workbook with nothing but its values and formats. The library has no limits of its own: it takes as much memory as
 * a column's name or the number of a shared text asks for. So the limits are judged while the copy is made.
 */
public final class BoundedWorkbook {
    public static final int UNPACKED_BYTES_MAX = 64 * 1024 * 1024;

    /** Longest text of a cell, as in spreadsheet programs. */
    public static final int CELL_CHARACTERS_MAX = 32_767;

    private static final int NUMBER_CHARACTERS_MAX = 64;
    private static final int COLUMNS_MAX = 16_384;
    private static final int PARTS_MAX = 2_000;
    private static final int DEPTH_MAX = 100;

    /** Most sheets, formats, merged cells and relationships together. */
    private static final int DECLARATIONS_MAX = 100_000;

    /** Most rows times the columns of the widest one, empty cells included: the library makes room for each. */
    private static final long PLACES_MAX = 200_000_000;

    private static final String RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final Set<String> OF_CELLS = Set.of("row", "c", "v", "is", "r", "t");

    /** The elements that are copied, by their parent. */
    private static final Map<String, Set<String>> KEPT = Map.ofEntries(
            Map.entry("Types", Set.of("Override")),
            Map.entry("Relationships", Set.of("Relationship")),
            Map.entry("workbook", Set.of("workbookPr", "sheets", "calcPr")),
            Map.entry("sheets", Set.of("sheet")),
            Map.entry("styleSheet", Set.of("numFmts", "cellXfs")),
            Map.entry("numFmts", Set.of("numFmt")),
            Map.entry("cellXfs", Set.of("xf")),
            Map.entry("si", Set.of("t", "r")),
            Map.entry("r", Set.of("t")),
            Map.entry("worksheet", Set.of("sheetData", "mergeCells")),
            Map.entry("mergeCells", Set.of("mergeCell")),
            Map.entry("sheetData", Set.of("row")),
            Map.entry("row", Set.of("c")),
            Map.entry("c", Set.of("v", "is")),
            Map.entry("is", Set.of("t", "r")));

    private final BoundedUnzipStream unpacked = new BoundedUnzipStream(UNPACKED_BYTES_MAX);
    private final XmlNameCounter names = new XmlNameCounter();
    private final WorkbookSheetMetadata layouts;
    private final WorkbookSharedStrings shared;
    private final int sharedMax;
    private int parts;
    private int declarations;
    private int highestShared = -1;
    private long places;
    private boolean hasSheet;
    private boolean hasStyles;

    // of the part, the row and the cell that are being copied
    private String partName = "";
    private int partCharacters;
    private int widest;
    private int column;
    private int cellCharacters;
    private String cellType = "";
    private boolean cellHasFormula;

    private BoundedWorkbook(int sharedMax, WorkbookSheetMetadata layouts, WorkbookSharedStrings shared) {
        this.shared = shared;
        this.sharedMax = sharedMax;
        this.layouts = layouts;
    }

    /**
     * The ZIP file is read by its directory, because streaming writers like that of Apache POI leave wrong sizes before the entries.
     *
     * @param sharedMax most texts that cells share
     * @param layouts takes what the copy leaves out
     * @param shared takes the texts that cells share
     */
    static ReadableWorkbook open(
            byte[] file, int sharedMax, WorkbookSheetMetadata layouts, WorkbookSharedStrings shared)
            throws IOException, XMLStreamException, UnreadableTableException {
        ZipDirectorySizeCheck.requireSmall(file);
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        BoundedWorkbook found = new BoundedWorkbook(sharedMax, layouts, shared);
        try (ZipFile from = ZipFile.builder()
                        .setByteArray(file)
                        .setIgnoreLocalFileHeader(true)
                        .get();
                ZipOutputStream to = new ZipOutputStream(copy)) {
            to.setLevel(Deflater.BEST_SPEED);
            for (ZipArchiveEntry entry : Collections.list(from.getEntries())) {
                if (entry.getName().matches("(?i).*\\.(xml|rels)")) {
                    to.putNextEntry(new ZipEntry(entry.getName()));
                    found.part(from, entry, new BufferedWriter(new OutputStreamWriter(to, StandardCharsets.UTF_8)));
                }
            }
        }
        if (!found.hasSheet) {
            throw new UnreadableTableException("table.other-format");
        }
        within(found.highestShared, shared.size() - 1L, "number of a shared text");
        return new ReadableWorkbook(
                new ByteArrayInputStream(copy.toByteArray()), new ReadingOptions(found.hasStyles, true));
    }

    private void part(ZipFile from, ZipArchiveEntry entry, Writer to) throws IOException, XMLStreamException {
        within(++parts, PARTS_MAX, "parts");
        // other methods of compression take as much memory as the entry asks for
        if (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED) {
            throw new IOException("an entry is compressed by the method " + entry.getMethod());
        }
        partName = entry.getName();
        try (InputStream bytes = from.getInputStream(entry)) {
            unpacked.beginEntry(bytes);
            copyPart(to);
            unpacked.endEntry(entry.getCrc());
        }
    }

    private void copyPart(Writer to) throws IOException, XMLStreamException {
        partCharacters = 0;
        widest = 0;
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader in = factory.createXMLStreamReader(unpacked);
        XMLStreamWriter out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(to);
        int event = next(in);
        while (event != START_ELEMENT) {
            event = next(in);
        }
        if (in.getLocalName().equals("sst")) {
            takeSharedTexts(in);
            out.writeEmptyElement("sst");
        } else if (KEPT.containsKey(in.getLocalName())) {
            element(in, out);
        } else {
            out.writeEmptyElement("other"); // a sheet that is a chart reads as one without rows
        }
        out.writeEndDocument();
        out.flush();
        to.flush();
    }

    private void takeSharedTexts(XMLStreamReader in) throws XMLStreamException {
        for (int event = next(in); event != END_ELEMENT; event = next(in)) {
            if (event == START_ELEMENT && in.getLocalName().equals("si")) {
                StringBuilder text = new StringBuilder();
                collectText(in, text);
                shared.add(text.toString());
                within(shared.size(), sharedMax, "shared texts");
                within(shared.characters(), XlsxWorkbookReader.TABLE_BYTES_MAX, "characters of shared texts");
            } else if (event == START_ELEMENT) {
                skip(in);
            }
        }
    }

    /** A shared text may consist of runs with different fonts. */
    private void collectText(XMLStreamReader in, StringBuilder text) throws XMLStreamException {
        String name = in.getLocalName();
        for (int event = next(in); event != END_ELEMENT; event = next(in)) {
            if (event == START_ELEMENT && KEPT.getOrDefault(name, Set.of()).contains(in.getLocalName())) {
                collectText(in, text);
            } else if (event == START_ELEMENT) {
                skip(in);
            } else if (event == CHARACTERS && name.equals("t")) {
                within(text.append(in.getText()).length(), CELL_CHARACTERS_MAX, "characters in a cell");
            }
        }
    }

    private void element(XMLStreamReader in, XMLStreamWriter out) throws XMLStreamException {
        String name = in.getLocalName();
        count(name, in);
        out.writeStartElement(name);
        attributes(name, in, out);
        StringBuilder text = new StringBuilder();
        for (int event = next(in); event != END_ELEMENT; event = next(in)) {
            if (event == START_ELEMENT && KEPT.getOrDefault(name, Set.of()).contains(in.getLocalName())) {
                element(in, out);
            } else if (event == START_ELEMENT) {
                cellHasFormula |= in.getLocalName().equals("f");
                skip(in);
            } else if (event == CHARACTERS && (name.equals("t") || name.equals("v"))) {
                cellCharacters += in.getTextLength();
                within(cellCharacters, CELL_CHARACTERS_MAX, "characters in a cell");
                text.append(in.getText());
            }
        }
        if (name.equals("c") && cellHasFormula) {
            markFormula(out);
        } else if (name.equals("v") && cellType.equals("str")) {
            cellHasFormula = false; // the library would take an empty text for no result
        } else if (name.equals("v") && cellType.equals("n")) {
            within(text.length(), NUMBER_CHARACTERS_MAX, "characters of a number");
        } else if (name.equals("v") && cellType.equals("s") && !text.isEmpty()) {
            int number = Integer.parseInt(text.toString());
            highestShared = Math.max(highestShared, number);
            out.writeCharacters(WorkbookSharedStrings.reference(number));
            text.setLength(0);
        }
        out.writeCharacters(counted(text.toString()));
        out.writeEndElement();
    }

    /** The formula itself is left out, because the library would work on shared ones. */
    private static void markFormula(XMLStreamWriter out) throws XMLStreamException {
        out.writeStartElement("f");
        out.writeCharacters("0");
        out.writeEndElement();
    }

    private void count(String name, XMLStreamReader in) throws XMLStreamException {
        switch (name) {
            case "worksheet" -> hasSheet = true;
            case "Override" -> hasStyles |= attribute(in, "ContentType", "").endsWith(".styles+xml");
            case "Relationship" ->
                layouts.noteRelationship(partName, attribute(in, "Id", ""), attribute(in, "Target", ""));
            case "mergeCell" -> layouts.noteMerged(partName, attribute(in, "ref", ""));
            case "calcPr" -> {
                if (Set.of("1", "true").contains(attribute(in, "fullCalcOnLoad", ""))) {
                    layouts.noteComputedOnOpening();
                }
            }
            case "row" -> {
                places += widest;
                within(places, PLACES_MAX, "cells, empty ones included");
                column = -1;
            }
            case "c" -> {
                String place = attribute(in, "r", "");
                int named = place.isEmpty() ? column + 1 : new CellAddress(place).getColumn();
                within(column + 1L, named, "the next free column");
                within(named, COLUMNS_MAX - 1, "column");
                column = named;
                widest = Math.max(widest, column + 1);
                cellCharacters = 0;
                cellType = attribute(in, "t", "n");
                cellHasFormula = false;
            }
            default -> {}
        }
        if (!OF_CELLS.contains(name)) {
            within(++declarations, DECLARATIONS_MAX, "sheets, formats and relationships");
        }
    }

    /** The library knows neither the namespace of strict workbooks nor their dates, which are ISO 8601 texts. It gets no shared texts. */
    private void attributes(String element, XMLStreamReader in, XMLStreamWriter out) throws XMLStreamException {
        for (int i = 0; i < in.getAttributeCount(); i++) {
            String name = in.getAttributeLocalName(i);
            String value = in.getAttributeValue(i);
            if (element.equals("sheet") && name.equals("id")) {
                out.writeNamespace("r", RELATIONSHIPS);
                out.writeAttribute("r", RELATIONSHIPS, name, counted(value));
            } else if (element.equals("c") && name.equals("t") && (value.equals("d") || value.equals("s"))) {
                out.writeAttribute(name, "str");
            } else if (Objects.requireNonNullElse(in.getAttributeNamespace(i), "")
                    .isEmpty()) {
                out.writeAttribute(name, OF_CELLS.contains(element) ? value : counted(value));
            }
        }
    }

    private String counted(String text) throws XMLStreamException {
        partCharacters += text.length();
        within(partCharacters, XlsxWorkbookReader.TABLE_BYTES_MAX, "characters in a part");
        return text;
    }

    private void skip(XMLStreamReader in) throws XMLStreamException {
        int depth = 1;
        while (depth > 0) {
            int event = next(in);
            depth += event == START_ELEMENT ? 1 : event == END_ELEMENT ? -1 : 0;
            within(depth, DEPTH_MAX, "levels of elements");
        }
    }

    private int next(XMLStreamReader in) throws XMLStreamException {
        unpacked.nextPiece();
        int event = in.next();
        if (event == ENTITY_REFERENCE) {
            throw new XMLStreamException("an entity is not resolved: " + in.getLocalName());
        } else if (event == START_ELEMENT) {
            countNames(in);
            if (in.getLocalName().equals("charset")) { // of a font, which is not copied
                NumberParser.count(attribute(in, "val", "")).ifPresent(layouts.regionalFormats()::noteFont);
            }
        } else if (event == PROCESSING_INSTRUCTION) {
            countName(in.getPITarget());
        }
        return event;
    }

    private void countNames(XMLStreamReader in) throws XMLStreamException {
        countName(qualified(in.getPrefix(), in.getLocalName()));
        for (int i = 0; i < in.getAttributeCount(); i++) {
            countName(qualified(in.getAttributePrefix(i), in.getAttributeLocalName(i)));
        }
        for (int i = 0; i < in.getNamespaceCount(); i++) {
            countName(in.getNamespacePrefix(i) + "=" + in.getNamespaceURI(i));
        }
    }

    private static String qualified(@Nullable String prefix, String name) {
        return prefix == null || prefix.isEmpty() ? name : prefix + ":" + name;
    }

    private void countName(String name) throws XMLStreamException {
        if (!names.admit(name)) {
            throw new XMLStreamException("too many different names");
        }
    }

    /** Only attributes without a namespace count, as in the copy. */
    private static String attribute(XMLStreamReader in, String name, String otherwise) {
        for (int i = 0; i < in.getAttributeCount(); i++) {
            if (in.getAttributeLocalName(i).equals(name)
                    && Objects.requireNonNullElse(in.getAttributeNamespace(i), "")
                            .isEmpty()) {
                return in.getAttributeValue(i);
            }
        }
        return otherwise;
    }

    private static void within(long value, long most, String what) throws XMLStreamException {
        if (value > most) {
            throw new XMLStreamException(what + ": " + value + " is more than " + most);
        }
    }
}
