package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.text.LocalisableMessage;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextEncodingTest {
    private static final ImportTableLimits KIND =
            new ImportTableLimits(1 << 20, 100, 10, Set.of("code", "name", "名称", "Größe")::contains, cell -> false);

    private static ImportTable read(String header, String name, String savedAs, String named)
            throws UnreadableTableException {
        return KIND.read(("code," + header + "\nK1," + name).getBytes(Charset.forName(savedAs)), named);
    }

    @ParameterizedTest
    @CsvSource({
        "GB18030,名称,上海",
        "windows-1252,Größe,Köln",
        "windows-1252,name,Château à 9 €",
        "GB18030,name,杭州西湖烟酒行 北京朝阳糖酒公司 广州天河商贸有限公司 深圳市南山区"
    })
    void aKnownHeaderOrEnoughTextTellsTheCodePage(String charset, String header, String name)
            throws UnreadableTableException {
        ImportTable table = read(header, name, charset, "");

        TextEncoding.refuseIfUnsure(table);
        assertThat(table.rows()).containsExactly(List.of("K1", name));
        assertThat(TextEncoding.codePageOf(table)).contains(charset);
    }

    @ParameterizedTest
    @CsvSource({
        "GBK,上海",
        "GBK,贺兰山干红",
        "GBK,贺兰山干红宁夏茅台镇酱香贵州",
        "Big5,台北市中山區經銷商有限公司高雄市的商店",
        "windows-1252,Köln",
        "windows-1251,Москва",
        "windows-1250,Wrocław",
        "x-MacRoman,München",
        "Shift_JIS,東京の酒",
        "IBM850,Köln"
    })
    void aFewLettersAreNotTakenUnseenUntilTheirCodePageIsNamed(String charset, String name)
            throws UnreadableTableException {
        assertThatThrownBy(() -> TextEncoding.refuseIfUnsure(read("name", name, charset, "")))
                .hasMessageContaining("table.encoding-unclear");

        ImportTable named = read("name", name, charset, charset);
        assertThat(named.rows()).containsExactly(List.of("K1", name));
        assertThat(named.notes()).containsExactly(LocalisableMessage.of("table.code-page", name, charset));
    }

    @Test
    void aNamedCodePageDoesNotApplyToUnicode() throws UnreadableTableException {
        ImportTable table = read("name", "上海", "UTF-8", "windows-1252");

        assertThat(table.rows()).containsExactly(List.of("K1", "上海"));
        assertThat(table.notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-32,'',table.encoding", "windows-1252,GBK,table.encoding", "windows-1252,latin-99,charset-unknown"})
    void anEncodingThatCannotBeIsRefused(String savedAs, String named, String fault) {
        assertThatThrownBy(() -> read("name", "Café", savedAs, named)).hasMessageContaining(fault);
    }
}
