package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrandColourTest {
    @Test
    void wordsGetTheColourWithMoreContrast() {
        assertThat(Stream.of("#757575", "#767676", "#0000FF", "#ff0000")
                        .map(typed -> BrandColour.read(typed).orElseThrow().ink()))
                .containsExactly("#fff", "#000", "#fff", "#000");
    }

    @Test
    void nothingButAColourReachesTheStyleOfAPage() {
        assertThat(BrandColour.read("#000000}.red{display:none")).isEmpty();
    }
}
