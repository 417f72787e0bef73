package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChineseMeasureWordTest {
    private static final Texts CHINESE = Texts.in(Language.named("zh-CN").orElseThrow());

    @Test
    void itemsAreCountedInTheUnitAndNamesStayAsTheyAre() {
        assertThat(CHINESE.sayCounting("瓶", "case.shipment", "一件代发", 22, 4)).isEqualTo("一件代发：22瓶，涉及4箱");
        assertThat(CHINESE.sayCounting("瓶", "alert.COPY.what", 1, 30, "酒行", "", 0, ""))
                .startsWith("酒行持有的一瓶");
        assertThat(CHINESE.sayCounting("瓶", "alert.TEST_PURCHASE.what", 2, 0, "", "", 0, "酒行"))
                .contains("2 瓶");
    }

    @Test
    void withoutAUnitAndInEnglishNothingChanges() {
        assertThat(CHINESE.sayCounting("", "insight.items", 3)).isEqualTo("3 件");
        assertThat(Texts.in(Language.ENGLISH).sayCounting("瓶", "insight.items", 3))
                .isEqualTo("3 items");
    }
}
