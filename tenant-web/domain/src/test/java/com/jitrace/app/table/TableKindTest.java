package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Texts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableKindTest {
    private static final TableKind KIND =
            new TableKind(1 << 20, 100, 10, Set.of("code", "name")::contains, cell -> cell.matches("K[0-9]"));

    @Test
    void aTableIsTheSameHoweverItWasSavedAndKeepsItsRowNumbers() throws UnreadableTable {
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
                            Table table = KIND.read(text.getBytes(Charset.forName(saved.split(":")[0])));
                            assertThat(table.rows())
                                    .as(text)
                                    .containsExactly(List.of("K1", name, ""), List.of("K2", "a,b;c", ""));
                            assertThat(table.line(2)).isEqualTo(head.startsWith("Sales") ? 6 : 4);
                            assertThat(Table.parse(table.text())).isEqualTo(table);
                        }
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1251,Москва",
        "windows-1250,Wrocław",
        "x-MacRoman,München",
        "Shift_JIS,東京の酒",
        "IBM850,Köln",
        "UTF-32,Köln"
    })
    void otherCodePagesAreRefused(String charset, String name) {
        assertThatThrownBy(() -> KIND.read(("code,name\nK1," + name).getBytes(Charset.forName(charset))))
                .hasMessageContaining("table.encoding");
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
        Table table = KIND.read(workbook(format, "<c s='1'><v>" + number + "</v></c>"));
        assertThat(table.rows()).containsExactly(List.of("K1", shown));
        assertThat(table.line(1)).isEqualTo(7);
        assertThat(table.notes()).containsExactly(Sentence.of("table.sheet", "Parts"));
    }

    @Test
    void theErrorOfAFormulaIsNoValue() {
        assertThatThrownBy(() ->
                        KIND.read(workbook("", "<c t='e'><v>#N/A</v></c>")).refuseErrors(column -> true))
                .hasMessage("table.error-cell [7, name, #N/A]");
    }

    @Test
    void aDamagedFileIsATableThatCanBeStoredOrHasACause() throws IOException {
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
                Table table = KIND.read(file);
                assertThat(Table.parse(table.text())).isEqualTo(table);
            } catch (UnreadableTable e) {
                assertThat(e.why().in(Texts.in(Language.ENGLISH)))
                        .doesNotStartWith("table.")
                        .doesNotContain("{");
            }
        }
    }

    private static String text(String cell) {
        return "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
    }

    private static byte[] workbook(String format, String cell) throws IOException {
        String sheet = "<s><row>" + text("code") + text("name") + "</row><row r='7'>" + text("K_x0031_") + cell
                + "<c r='XFD7'/></row>" + "<row><c s='1'/></row>".repeat(200) + "</s>";
        Map<String, String> parts = new TreeMap<>(Map.of(
                "workbook.xml",
                "<w><sheet name='Old' state='hidden' id='a'/><sheet name='Help' id='b'/><sheet name='Parts' id='c'/></w>",
                "_rels/workbook.xml.rels",
                "<r><Relationship Id='a' Target='a'/><Relationship Id='b' Target='b'/><Relationship Id='c' Target='c'/></r>",
                "styles.xml",
                "<s><numFmt numFmtId='164' formatCode='" + format
                        + "'/><cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf/><xf numFmtId='164'/></cellXfs></s>",
                "a",
                sheet,
                "b",
                "<s><row>" + text("code") + text("as on the label") + "</row></s>",
                "c",
                sheet));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry("xl/" + part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toByteArray();
    }
}
