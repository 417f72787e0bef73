package com.jitrace.rules;

import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Files of sales within the allowed 10 MiB that take the most memory to read. */
public final class WorstTables {
    public static final int ROWS = 99_999;

    private static final int COLUMNS = 25;
    private static final String HEADER = "<row>" + textCell("code") + textCell("region") + "</row>";

    private WorstTables() {}

    public static byte[] csvWithOneRow() {
        return utf8("a,".repeat(5_000_000));
    }

    public static byte[] csvWithOneCell() {
        return utf8("code,region\n酒" + "a".repeat(9_000_000) + ",DE");
    }

    /** Each row is a fault. */
    public static byte[] csvWithMostCells(int rows) {
        return csv(
                "code,region" + ",酒".repeat(COLUMNS - 2),
                IntStream.range(0, rows)
                        .mapToObj(row -> IntStream.range(0, COLUMNS)
                                .mapToObj(column -> word(row + column))
                                .collect(Collectors.joining(","))));
    }

    /** Each row is a fault, and a Chinese character doubles the memory of its text. */
    public static byte[] csvWithMostText(int rows) {
        return csv("code,region", IntStream.range(0, rows).mapToObj(row -> "酒" + "x".repeat(88) + row + ",DE"));
    }

    public static byte[] workbookWithMostCells() {
        Stream<String> rows = IntStream.range(0, ROWS)
                .mapToObj(row -> IntStream.range(0, COLUMNS)
                        .mapToObj(column -> "<c><v>" + (100 + (row + column) % 900) + "</v></c>")
                        .collect(Collectors.joining("", "<row>", "</row>")));
        return workbook(rows, Stream.empty(), 0);
    }

    public static byte[] workbookWithMostSharedTexts() {
        int texts = 2_400_000;
        return workbook(
                Stream.of("<row><c t='s'><v>" + (texts - 1) + "</v></c></row>"),
                IntStream.range(0, texts).mapToObj(text -> "<si><t>" + word(text % 1_000) + "</t></si>"),
                0);
    }

    public static byte[] workbookWithMostNames() {
        return workbook(IntStream.range(0, 2_500_000).mapToObj(name -> "<n" + name + "/>"), Stream.empty(), 0);
    }

    /** A ZIP file whose directory has a million empty extra fields. */
    public static byte[] workbookWithLargestDirectory() {
        return workbook(Stream.empty(), Stream.empty(), 70);
    }

    private static String word(int number) {
        return Integer.toString(36 * 36 + number % 40_000, 36);
    }

    private static String textCell(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    private static byte[] csv(String header, Stream<String> rows) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Stream.concat(Stream.of(header), rows).forEach(row -> file.writeBytes(utf8(row + "\n")));
        return file.toByteArray();
    }

    private static byte[] workbook(Stream<String> rows, Stream<String> sharedTexts, int entriesWithExtras) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.setLevel(Deflater.BEST_SPEED);
            part(
                    zip,
                    "[Content_Types].xml",
                    "<Types><Override PartName='/xl/sharedStrings.xml' ContentType="
                            + "'application/vnd.openxmlformats-officedocument.spreadsheetml.sharedStrings+xml'/>",
                    Stream.empty(),
                    "</Types>");
            part(
                    zip,
                    "xl/workbook.xml",
                    "<workbook><sheets>",
                    Stream.of("<sheet name='A' id='a'/>"),
                    "</sheets></workbook>");
            part(
                    zip,
                    "xl/_rels/workbook.xml.rels",
                    "<Relationships>",
                    Stream.of("<Relationship Id='a' Target='a.xml'/>"),
                    "</Relationships>");
            part(zip, "xl/sharedStrings.xml", "<sst>", sharedTexts, "</sst>");
            part(zip, "xl/a.xml", "<worksheet><sheetData>" + HEADER, rows, "</sheetData></worksheet>");
            for (int number = 0; number < entriesWithExtras; number++) {
                ZipEntry entry = new ZipEntry(String.valueOf(number));
                entry.setExtra(new byte[65_000]);
                zip.putNextEntry(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes everything", e);
        }
        return file.toByteArray();
    }

    private static void part(ZipOutputStream zip, String name, String start, Stream<String> content, String end)
            throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        Writer out = new BufferedWriter(new OutputStreamWriter(zip, StandardCharsets.UTF_8));
        out.write(start);
        for (Iterator<String> pieces = content.iterator(); pieces.hasNext(); ) {
            out.write(pieces.next());
        }
        out.write(end);
        out.flush();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
