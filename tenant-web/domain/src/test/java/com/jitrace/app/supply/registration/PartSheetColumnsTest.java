package com.jitrace.app.supply.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.part.SomeParts;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.table.BoundedWorkbook;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.SomeWorkbooks;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.XlsxWorkbookReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartSheetColumnsTest {
    private static final String SHEET = """
            <?xml version="1.0"?><worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>
            <row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c><c r="D1" t="inlineStr"><is><t>length [mm]</t></is></c></row>
            <row r="2"><c r="A2" t="s"><v>2</v></c><c r="D2"><v>10.050000000000001</v></c></row>
            </sheetData></worksheet>""";
    private static final String STRINGS =
            "<sst><si><t>code</t></si><si><r><t>ser</t></r><r><t>ial</t></r><rPh><t>x</t></rPh></si><si><t>ABC</t></si></sst>";

    @Test
    void aCsvFileAndAWorkbookOfTheSameCellsAreTheSame() {
        ImportTable csv = read("code,serial,,length [mm]\r\nABC,,,10.05\r\n".getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        ImportTable workbook = read(workbook(SHEET, STRINGS)).orElseThrow();
        assertThat(workbook).isEqualTo(csv);
        assertThat(ImportTable.parse(workbook.text())).isEqualTo(workbook);
    }

    /** Like after the deletion of the first of two sheets, when the other one keeps its number. */
    @Test
    void theSheetThatTheWorkbookListsFirstIsRead() {
        String workbook = "<workbook xmlns:r=\"x\"><sheets><sheet name=\"Parts\" sheetId=\"2\" r:id=\"rId9\"/>"
                + "<sheet name=\"Old\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>";
        for (String target : List.of("worksheets/sheet2.xml", "/xl/worksheets/sheet2.xml")) {
            String targets = "<Relationships><Relationship Id=\"rId1\" Target=\"worksheets/sheet1.xml\"/>"
                    + "<Relationship Id=\"rId9\" Target=\"" + target + "\"/></Relationships>";
            byte[] file = SomeWorkbooks.of(Map.of(
                    "xl/workbook.xml", workbook,
                    "xl/_rels/workbook.xml.rels", targets,
                    "xl/worksheets/sheet1.xml", SHEET.replace("10.05", "99"),
                    "xl/worksheets/sheet2.xml", SHEET,
                    "xl/sharedStrings.xml", STRINGS));
            assertThat(read(file).map(ImportTable::rows))
                    .isEqualTo(read(workbook(SHEET, STRINGS)).map(ImportTable::rows));
            assertThat(read(file)).isPresent();
        }
    }

    @Test
    void aCharacteristicIsFoundByItsNameWithAnyUnitAndNeverTakesTheColumnOfAnother() {
        assertThat(fieldsOf(
                        "CODE,Serial,Length (cm),hardness [[HRC]],material",
                        SomeParts.shaft().characteristics()))
                .containsExactly("code", "serial", "length [mm]", "hardness [[HRC]]", "material");
        assertThat(fieldsOf("code,d [mm],D (max),D", numbers("D", "d", "D (max)")))
                .containsExactly("code", "d [mm]", "D (max) [mm]", "D [mm]");
    }

    @Test
    void aWorkbookThatReadsAFileOfTheServerOrUnpacksToTooMuchIsNotRead() {
        String entity = "<?xml version=\"1.0\"?><!DOCTYPE s [<!ENTITY e SYSTEM \"file:///etc/hostname\">]>"
                + "<sst><si><t>code</t></si><si><t>serial</t></si><si><t>&e;</t></si></sst>";
        assertThat(read(workbook(SHEET, entity))).isEmpty();
        String bomb = SHEET + " ".repeat(BoundedWorkbook.UNPACKED_BYTES_MAX);
        assertThat(read(workbook(bomb, STRINGS))).isEmpty();
    }

    /** Eleven characters would be written out as a thousand million digits. */
    @Test
    void aNumberIsJudgedBeforeItIsWrittenOut() {
        for (String number : List.of("1E999999999", "-1E-999999999", "1E2147483647", "1E309", "0." + "1".repeat(100))) {
            assertThat(read(workbook(SHEET.replace("10.050000000000001", number), STRINGS)))
                    .as(number)
                    .isEmpty();
        }
        ImportTable tiny = read(workbook(SHEET.replace("10.050000000000001", "-1.5E-7"), STRINGS))
                .orElseThrow();
        assertThat(tiny.rows().get(0).get(3)).isEqualTo("-0.00000015");
        ImportTable zero = read(workbook(SHEET.replace("10.050000000000001", "0E-400000"), STRINGS))
                .orElseThrow();
        assertThat(zero.rows().get(0).get(3)).isEqualTo("0");
    }

    @Test
    void aSharedTextCountsInEachCellThatUsesIt() {
        String remark = "x".repeat(20_000);
        String strings = STRINGS.replace("</sst>", "<si><t>" + remark + "</t></si></sst>");
        String row = "<row><c t=\"s\"><v>2</v></c><c t=\"s\"><v>3</v></c></row>";
        int fits = XlsxWorkbookReader.TABLE_BYTES_MAX / (remark.length() + "ABC".length());
        assertThat(read(workbook(SHEET.replace("</sheetData>", row.repeat(fits) + "</sheetData>"), strings)))
                .isPresent();
        assertThat(read(workbook(SHEET.replace("</sheetData>", row.repeat(fits + 1) + "</sheetData>"), strings)))
                .isEmpty();
    }

    @Test
    void aCellThatNoSpreadsheetProgramHasIsNotRead() {
        String longest = "y".repeat(BoundedWorkbook.CELL_CHARACTERS_MAX);
        assertThat(read(workbook(SHEET, STRINGS.replace("ABC", longest)))).isPresent();
        assertThat(read(workbook(SHEET, STRINGS.replace("ABC", longest + "y")))).isEmpty();
    }

    @Test
    void whatIsNoTableIsNotRead() {
        for (String bad : List.of("", "name\nx", "code\n\"open", "PK\u0003\u0004 no zip")) {
            assertThat(read(bad.getBytes(StandardCharsets.UTF_8))).as(bad).isEqualTo(Optional.empty());
        }
    }

    private static byte[] workbook(String sheet, String strings) {
        return SomeWorkbooks.of(Map.of("xl/sharedStrings.xml", strings, "xl/worksheets/sheet1.xml", sheet));
    }

    private static Optional<ImportTable> read(byte[] bytes) {
        try {
            return Optional.of(PartSheetColumns.readWithCodes(bytes, ""));
        } catch (UnreadableTableException refused) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Batch,lot",
        "Lot No.,lot",
        "Charge,lot",
        "批号,lot",
        "炉号,heat",
        "Heat No.,heat",
        "Serial number,serial",
        "S/N,serial",
        "有效期,expires",
        "数量（只）,quantity",
        "Box No.,box",
        "箱号,box"
    })
    void usualHeadersHaveTheirMeaningUnlessACharacteristicHasThem(String header, String meaning) {
        assertThat(fieldsOf("code," + header, numbers("length"))).containsExactly("code", meaning);
        assertThat(fieldsOf("code," + header, numbers(header))).containsExactly("code", header + " [mm]");
    }

    private static List<SpecificationCharacteristic> numbers(String... names) {
        return Stream.of(names)
                .map(name -> SomeParts.number(name, "mm", "1", "", "", false))
                .toList();
    }

    private static List<String> fieldsOf(String header, List<SpecificationCharacteristic> characteristics) {
        ImportTable table = read((header + "\n" + header.replaceAll("[^,]+", "7")).getBytes(StandardCharsets.UTF_8))
                .orElseThrow();
        MappedTable file = new MappedTable(
                table,
                PartSheetColumns.withCodes(table.header(), characteristics, TracingMode.LOT),
                ColumnChoices.NONE);
        assertThat(file.faults()).isEmpty();
        return IntStream.range(0, table.header().size()).mapToObj(file::fieldOf).toList();
    }
}
