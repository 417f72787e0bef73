package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.LocalisableMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadingRowFilterTest {
    private static final ImportTableLimits KIND = ImportTableLimits.of(
            100,
            List.of(
                    ImportField.of("serial", ColumnHeaderDictionary.SERIAL),
                    ImportField.of("lot", ColumnHeaderDictionary.LOT)));

    private static ImportTable read(String... lines) throws UnreadableTableException {
        return HeadingRowFilter.apply(KIND.read(String.join("\n", lines).getBytes(StandardCharsets.UTF_8), ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",审核：,,",
                "检验员：张三,,审核：李四,",
                "检验员：,张三,审核：,李四",
                "检验员,张三,日期,2027-01-05",
                "检验员：0231,,,",
                "Inspector,John Smith,Date:,5.1.2027",
                "合计,,50000,",
                "一、电芯,,,",
                "第2批,第2批,第2批,第2批",
                "2027年1月5日夜班,,,",
                "Line A,,,",
                "Pallet 2,,,",
                "平均值,,2000,3.65",
                ",Max,2000,3.65"
            })
    void aRowThatIsAboutNoPartIsLeftOutAndNamed(String row) throws UnreadableTableException {
        ImportTable table = read("serial,lot,quantity,voltage", "A1,L1,1,3.6", row, "A2,L1,1,3.6");
        assertThat(table.lines()).containsExactly(2, 4);
        assertThat(table.notes())
                .singleElement()
                .satisfies(note ->
                        assertThat(note.arguments()).map(String::valueOf).contains("3"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",甲一,2000,3.6",
                "A1001至A1003,,,",
                "A1005 作废,,,",
                "无,,,",
                "单位,,件,mV",
                "ABCDEF,,,",
                "A3,,,",
                "AB 12,,,"
            })
    void aRowThatMayBeAPartStaysForItsImporterToJudge(String row) throws UnreadableTableException {
        assertThat(read("serial,lot,quantity,voltage", "A1,L1,1,3.6", row).lines())
                .containsExactly(2, 3);
    }

    @Test
    void theNoteNamesTheRowsOfAPlainList() throws UnreadableTableException {
        ImportTable table = read("序列号", "第一批", "A1001", "Second batch", "A1002");
        assertThat(table.rows()).containsExactly(List.of("A1001"), List.of("A1002"));
        assertThat(table.notes()).containsExactly(LocalisableMessage.of("table.heading-rows", 2, "2, 4", "第一批"));
    }

    @Test
    void noRandomSerialOfGs1sCharactersIsAHeading() {
        SplittableRandom random = new SplittableRandom(117);
        for (int serial = 0; serial < 20_000; serial++) {
            String text = random.ints(random.nextInt(8, 21), '!', 'z' + 1)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            assertThat(HeadingRowFilter.isHeading(text)).as(text).isFalse();
        }
    }
}
