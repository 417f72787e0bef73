package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.text.LocalisableMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workbook is read as a spreadsheet program shows it. */
class XlsxWorkbookReaderTest {
    private static final ImportTableLimits KIND =
            new ImportTableLimits(1 << 20, 100, 10, Set.of("code", "lot")::contains, cell -> cell.matches("K[0-9]"));
    private static final String HEADER = "<row>" + text("code") + text("lot") + "</row>";
    private static final String COMPUTE = "<calcPr fullCalcOnLoad='1'/>";

    @Test
    void hiddenRowsAreLeftOutWithANote() throws UnreadableTableException {
        ImportTable table = KIND.read(
                workbook(
                        row("", "K1") + row("hidden='1'", "K2") + row("hidden='true'", "K3") + row("hidden='0'", "K4"),
                        "",
                        ""),
                "");

        assertThat(table.rows()).map(List::getFirst).containsExactly("K1", "K4");
        assertThat(table.lines()).containsExactly(2, 5);
        assertThat(table.notes()).containsExactly(LocalisableMessage.of("table.hidden", 2));
    }

    @Test
    void aMergedCellCountsForEachOfItsRowsAlsoWhenItsFirstIsHidden() throws UnreadableTableException {
        String rows = row("hidden='1'", "K1", "L1")
                + row("", "K2")
                + row("", "K3")
                + row("", "K4")
                + row("", "K5", "L2")
                + row("");
        String merged =
                "<mergeCells><mergeCell ref='B2:B4'/><mergeCell ref='A6:A7'/><mergeCell ref='B6:B7'/></mergeCells>";

        assertThat(KIND.read(workbook(rows, merged, ""), "").rows())
                .containsExactly(List.of("K2", "L1"), List.of("K3", "L1"), List.of("K4", ""), List.of("K5", "L2"));
    }

    @Test
    void aFormulaThatNobodyComputedIsRefusedWhereItIsUsed() throws UnreadableTableException {
        for (String cell : List.of(
                "<c><f>1+1</f></c>",
                "<c><f>1+1</f><v/></c>",
                "<c t='str'><f>A1</f></c>",
                "<c><f>1+1</f><v>0</v></c>")) {
            ImportTable table = KIND.read(workbook("<row>" + text("K1") + cell + "</row>", "", COMPUTE), "");

            assertThat(SomeWorkbooks.faultsIn(table, 0)).isEmpty();
            assertThat(SomeWorkbooks.faultsIn(table, 1)).as(cell).contains("table.not-computed [2, lot");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "128, 56, 46393, 2027-01-06",
        "129, 34, 46388, 2027-01-01",
        "128, 55, 46388, 2027-01",
        "128, 57, 46388, 2027-01-01",
        "136, 27, 46388, 2027-01-01",
        "0, 57, 46388, 2027-01-01",
        "134, 57, 46388, 2027-01",
        "134, 55, 0.5, 12:00:00",
        "136, 53, 0.5, 12:00:00",
        "134, 35, 46393.5, 2027-01-06 12:00:00"
    })
    void aRegionalFormatIsReadAsInTheRegionOfTheFonts(int charset, int format, String stored, String shown)
            throws UnreadableTableException {
        byte[] workbook = SomeWorkbooks.of(Map.of(
                "xl/styles.xml",
                """
                <styleSheet><fonts><font><charset val='1'/></font><font><charset val='%d'/></font></fonts>
                <cellXfs><xf numFmtId='0'/><xf numFmtId='%d'/></cellXfs></styleSheet>""".formatted(charset, format),
                "xl/worksheets/sheet1.xml",
                "<worksheet><sheetData>%s<row>%s<c s='1'><v>%s</v></c></row></sheetData></worksheet>"
                        .formatted(HEADER, text("K1"), stored)));
        assertThat(KIND.read(workbook, "").rows()).containsExactly(List.of("K1", shown));
    }

    @Test
    void storedResultsAreValues() throws UnreadableTableException {
        assertThat(lot("<c><f>1-1</f><v>0</v></c>", "")).isEqualTo("0");
        assertThat(lot("<c><f>1+1</f><v>2</v></c>", COMPUTE)).isEqualTo("2");
        assertThat(lot("<c><v>0</v></c>", COMPUTE)).isEqualTo("0");
        assertThat(lot("<c t='str'><f>A9</f><v></v></c>", "")).isEmpty();
        assertThat(lot("<c t='str'><f>A9</f><v>L7</v></c>", "")).isEqualTo("L7");
    }

    /** Apache POI's streaming writer leaves sizes behind each entry that a reader of streams takes for 0. */
    @Test
    void theSizesOfEntriesAreTakenFromTheDirectory() throws UnreadableTableException {
        ByteBuffer file = ByteBuffer.wrap(workbook(row("", "K1", "L1"), "", "")).order(ByteOrder.LITTLE_ENDIAN);
        places(file, 0x08074b50).forEach(descriptor -> file.putInt(descriptor + 12, 0));

        assertThat(KIND.read(file.array(), "").rows()).containsExactly(List.of("K1", "L1"));
    }

    @Test
    void anEntryThatDoesNotFitItsChecksumIsDamaged() {
        ByteBuffer file = ByteBuffer.wrap(workbook(row("", "K1", "L1"), "", "")).order(ByteOrder.LITTLE_ENDIAN);
        file.putInt(places(file, 0x02014b50).getLast() + 16, 1);

        assertThatThrownBy(() -> KIND.read(file.array(), "")).hasMessageStartingWith("table.workbook");
    }

    private static List<Integer> places(ByteBuffer zip, int signature) {
        List<Integer> places = IntStream.range(0, zip.limit() - 4)
                .filter(at -> zip.getInt(at) == signature)
                .boxed()
                .toList();
        assertThat(places).isNotEmpty();
        return places;
    }

    private static String lot(String cell, String calculation) throws UnreadableTableException {
        return KIND.read(workbook("<row>" + text("K1") + cell + "</row>", "", calculation), "")
                .rows()
                .getFirst()
                .get(1);
    }

    private static String text(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    private static String row(String attributes, String... texts) {
        return "<row " + attributes + ">"
                + Stream.of(texts).map(XlsxWorkbookReaderTest::text).collect(Collectors.joining()) + "</row>";
    }

    private static byte[] workbook(String rows, String merged, String calculation) {
        return SomeWorkbooks.of(Map.of(
                "xl/workbook.xml",
                "<workbook><sheets><sheet name='Parts' id='a'/></sheets>" + calculation + "</workbook>",
                "xl/worksheets/sheet1.xml",
                "<worksheet><sheetData>" + HEADER + rows + "</sheetData>" + merged + "</worksheet>"));
    }
}
