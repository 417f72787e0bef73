package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportTableLimitsTest {
    private static final ImportTableLimits KIND =
            new ImportTableLimits(1 << 20, 100, 10, Set.of("code", "name")::contains, cell -> cell.matches("K[0-9]"));

    @Test
    void aTableIsTheSameHoweverItWasSavedAndKeepsItsRowNumbers() throws UnreadableTableException {
        for (String saved : List.of(
                "UTF-8:Łódź 上海",
                "UTF-16:Köln",
                "UTF-16LE:Köln",
                "x-UTF-16LE-BOM:上海",
                "windows-1252:Größe",
                "windows-1252:Château à 9 €",
                "windows-1252:Seleção",
                "GBK:贺兰山干红",
                "GBK:上海")) {
            String name = saved.split(":")[1];
            for (String separator : List.of(",", ";", "\t", "|")) {
                for (String end : List.of("\n", "\r\n", "\r")) {
                    for (String head : List.of("", "sep=~\n", "Sales, May; all\n~\n")) {
                        for (String foot : List.of("", "\n~\n  \n", "\nTotal~2\n")) {
                            String text = (head + "code~name~\nK1~" + name + "~\n\nK2~\"a,b;c\"~" + foot)
                                    .replace("~", separator)
                                    .replace("\n", end);
                            ImportTable table =
                                    KIND.read(text.getBytes(Charset.forName(saved.split(":")[0])), saved.split(":")[0]);
                            assertThat(table.rows())
                                    .as(text)
                                    .containsExactly(List.of("K1", name, ""), List.of("K2", "a,b;c", ""));
                            assertThat(table.line(2)).isEqualTo(head.startsWith("Sales") ? 6 : 4);
                            assertThat(ImportTable.parse(table.text())).isEqualTo(table);
                        }
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "000000|1234|001234",
                "\"SN-\"00\\-00|12345|SN-123-45",
                "0.0%|0.085|8.5%",
                "0.0\" mm\"|49.149|49.149",
                "[$-407]dd/mm/yyyy;@|46374|2026-12-18",
                "m/d/yy h:mm|46374.75|2026-12-18 18:00:00",
                "h:mm|0.75|18:00:00",
                "General|9.506000880112E12|9506000880112",
                "[Red]#,##0|1200|1200"
            })
    void theVisibleSheetWithTheTableIsReadWithItsFormats(String format, String number, String shown) throws Exception {
        ImportTable table = KIND.read(workbook(format, "<c s='1'><v>" + number + "</v></c>"), "");
        assertThat(table.rows()).containsExactly(List.of("K1", shown));
        assertThat(table.line(1)).isEqualTo(7);
        assertThat(table.notes()).containsExactly(LocalisableMessage.of("table.sheet", "Parts"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "<c t='d'><v>2026-12-18T10:00:00</v></c>|2026-12-18T10:00:00",
                "<c s='2'><v>46374</v></c>|2026-12-18",
                "<c s='3'><v>46374</v></c>|2026-12-18",
                "<c><f t='shared' si='9'/><v>3</v></c>|3",
                "<c t='str'><f>A1</f><v>a &amp; b</v></c>|a & b",
                "<c t='b'><v>1</v></c>|TRUE",
                "<c t='s'><v>0</v></c>|shared",
                "<c t='inlineStr'><is> <r><t>東</t></r> <r><t><![CDATA[京]]></t></r><rPh><t>x</t></rPh></is></c>|東京"
            })
    void eachKindOfCellGivesItsValue(String cell, String shown) throws UnreadableTableException {
        assertThat(KIND.read(workbook("", cell), "").rows()).containsExactly(List.of("K1", shown));
    }

    /** Each of these would make the library ask for gigabytes. */
    @Test
    void aSmallFileThatAsksForMuchMemoryIsRefused() {
        for (String cell : List.of(
                "<c t='s'><v>2000000000</v></c>",
                "<c xmlns:x='x' x:t='n' t='s'><v>2000000000</v></c>",
                "<c r='ZZZZZZ7'/>",
                "<c/>".repeat(20_000),
                "<c r='XFD7'/></row>" + "<row/>".repeat(100_000) + "<row>",
                "<c s='" + "0".repeat(2_000_000) + "'/>")) {
            assertThatThrownBy(() -> KIND.read(workbook("", cell), "")).hasMessageContaining("table.workbook");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3.95060005351237302E+17,395060005351237302",
        "4.006381000017E+12,4006381000017",
        "3.95060005351237E+17,3.95060005351237E+17"
    })
    void scientificNotationIsWrittenOutOnlyIfNoDigitIsLost(String cell, String read) throws UnreadableTableException {
        assertThat(KIND.read(("code,name\nK1," + cell).getBytes(StandardCharsets.UTF_8), "")
                        .cells(1))
                .containsExactly(read);
    }

    @Test
    void aLongRowIsRefusedWithItsCause() {
        ImportTableLimits large =
                new ImportTableLimits(ImportTableLimits.BYTES_MAX, 100, 10, KIND.isColumn(), KIND.isKey());
        Map.of(
                        "a,".repeat(600_000),
                        "table.too-many-columns [2, 10]",
                        "K1," + "a".repeat(1_100_000),
                        "table.long-row [2, 1000000]",
                        "K1,\"a\n" + "K2,b\n".repeat(300_000),
                        "table.quote [2]")
                .forEach((row, cause) -> assertThatThrownBy(
                                () -> large.read(("code,name\n" + row).getBytes(StandardCharsets.UTF_8), ""))
                        .hasMessage(cause));
    }

    @Test
    void aRowWithManyTextsKeepsEachInItsColumn() throws UnreadableTableException {
        ImportTable table =
                KIND.read("code,name,a,b,c,d,\nK1,酒,,xy,1,2\nK2,酒,z,xy,1,,".getBytes(StandardCharsets.UTF_8), "");

        assertThat(table.rows())
                .containsExactly(
                        List.of("K1", "酒", "", "xy", "1", "2", ""), List.of("K2", "酒", "z", "xy", "1", "", ""));
        assertThat(ImportTable.parse(table.text())).isEqualTo(table);
    }

    @Test
    void aZipFileWithoutSheetsHasAnotherFormat() {
        assertThatThrownBy(() -> KIND.read(SomeWorkbooks.of(Map.of("content.xml", "<document-content/>")), ""))
                .hasMessageContaining("table.other-format");
    }

    @Test
    void theErrorOfAFormulaIsNoValue() {
        assertThat(SomeWorkbooks.faultsIn(
                        Assertions.assertDoesNotThrow(() -> KIND.read(workbook("", "<c t='e'><v>#N/A</v></c>"), "")),
                        1))
                .isEqualTo("table.error-cell [7, name, #N/A]");
    }

    @Test
    void aDamagedFileIsATableThatCanBeStoredOrHasACause() {
        Random chance = new Random(25);
        List<byte[]> files = List.of(
                workbook("00", "<c s='1'><v>1</v></c>"),
                "sep=;\ncode;name\nK1;\"a\nb\"\n\nK2;=\"1\"\n".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < 3_000; i++) {
            byte[] file = files.get(i % 10 == 0 ? 0 : 1).clone();
            for (int change = 0; change < 2; change++) {
                file[chance.nextInt(file.length)] =
                        chance.nextBoolean() ? (byte) chance.nextInt() : file[chance.nextInt(file.length)];
            }
            try {
                ImportTable table = KIND.read(file, "");
                assertThat(ImportTable.parse(table.text())).isEqualTo(table);
            } catch (UnreadableTableException e) {
                assertThat(e.fault().in(Texts.in(Language.ENGLISH)))
                        .doesNotStartWith("table.")
                        .doesNotContain("{");
            }
        }
    }

    private static String text(String cell) {
        return "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
    }

    private static byte[] workbook(String format, String cell) {
        String sheet = sheet("<row>" + text("code") + text("name") + "</row><row r='7'>" + text("K_x0031_") + cell
                + "<c r='XFD7'/></row>" + "<row><c s='1'/></row>".repeat(200));
        return SomeWorkbooks.of(Map.of(
                "xl/workbook.xml",
                "<workbook xmlns:r='http://purl.oclc.org/ooxml/officeDocument/relationships'><sheets>"
                        + "<sheet name='Old' state='hidden' r:id='a'/><sheet name='Help' r:id='b'/>"
                        + "<sheet name='Chart' r:id='d'/><sheet name='Parts' r:id='c'/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id='a' Target='a.xml'/><Relationship Id='b' Target='b.xml'/>"
                        + "<Relationship Id='c' Target='c.xml'/><Relationship Id='d' Target='d.xml'/></Relationships>",
                "xl/styles.xml",
                "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='" + format
                        + "'/></numFmts><cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf/><xf numFmtId='164'/>"
                        + "<xf numFmtId='14'/><xf numFmtId='31'/></cellXfs></styleSheet>",
                "xl/sharedStrings.xml",
                "<sst><si><t>shared</t></si></sst>",
                "xl/a.xml",
                sheet,
                "xl/b.xml",
                sheet("<row>" + text("code") + text("as on the label") + "</row>"),
                "xl/c.xml",
                sheet,
                "xl/d.xml",
                "<chartsheet/>"));
    }

    private static String sheet(String rows) {
        return "<worksheet><sheetData>" + rows + "</sheetData></worksheet>";
    }
}
