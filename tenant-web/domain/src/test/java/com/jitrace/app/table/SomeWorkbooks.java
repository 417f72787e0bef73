package com.jitrace.app.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Workbooks (XLSX) from the XML of their parts. */
public final class SomeWorkbooks {
    private static final Map<String, String> TYPES =
            Map.of("xl/styles.xml", "styles", "xl/sharedStrings.xml", "sharedStrings");

    private SomeWorkbooks() {}

    /** Adds the content types, and unless the parts have them, the list of sheets with xl/worksheets/sheet1.xml. */
    public static byte[] of(Map<String, String> given) {
        Map<String, String> parts = new TreeMap<>(given);
        parts.putIfAbsent("xl/workbook.xml", "<workbook><sheets><sheet name='Parts' id='a'/></sheets></workbook>");
        parts.putIfAbsent(
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id='a' Target='worksheets/sheet1.xml'/></Relationships>");
        StringBuilder types = new StringBuilder();
        TYPES.keySet().stream()
                .sorted()
                .filter(parts::containsKey)
                .forEach(name -> types.append(
                        "<Override PartName='/%s' ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.%s+xml'/>"
                                .formatted(name, TYPES.get(name))));
        parts.put("[Content_Types].xml", "<Types>" + types + "</Types>");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes everything", e);
        }
        return file.toByteArray();
    }

    /** The code and arguments of each fault that the table has if this column is used. */
    static String faultsIn(ImportTable table, int column) {
        return new MappedTable(
                        table, List.of(ImportField.of("name")), new ColumnChoices(Map.of("name", column), Set.of()))
                .faults().stream()
                        .map(fault -> fault.code() + " " + fault.why().arguments())
                        .collect(Collectors.joining());
    }
}
