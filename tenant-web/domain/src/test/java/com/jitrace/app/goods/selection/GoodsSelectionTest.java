package com.jitrace.app.goods.selection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoodsSelectionTest {
    @Test
    void oneCodeInALineMayBeWrittenWithBlanks() {
        assertThat(GoodsSelection.Codes.of("7F3KQ 01DXM 44TZR 9PKCA\n(00) 3950 6000 0000 0000 16\r\n\n")
                        .typed())
                .containsExactly("7F3KQ 01DXM 44TZR 9PKCA", "(00) 3950 6000 0000 0000 16");
    }

    @Test
    void severalCodesMayStandInALine() {
        assertThat(GoodsSelection.Codes.of("7F3KQ01DXM44TZR9PKCA 7F3KQ01DXM44TZR9PKCB,395060000000000016; x")
                        .typed())
                .containsExactly("7F3KQ01DXM44TZR9PKCA", "7F3KQ01DXM44TZR9PKCB", "395060000000000016", "x");
    }

    @Test
    void readingStopsAtTheFirstCodeBeyondTheLimit() {
        assertThat(GoodsSelection.Codes.of("7F3KQ01DXM44TZR9PKCA\n\n".repeat(80_000))
                        .typed()
                        .size())
                .isEqualTo(GoodsSelection.Codes.CODES_MAX + 1);
    }
}
