package com.jitrace.app.goods.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.label.LabelDesign.LabelPart;
import com.jitrace.app.label.LabelTypesetter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"امسح للتحقق 500 ml", "סרוק לאימות"})
    void aViewerOfSvgGetsNoRightToLeftTextThatItCouldReorder(String name) {
        String svg = svg(name);
        assertThat(svg).doesNotContainPattern("[\\p{IsArabic}\\p{IsHebrew}]");
        assertThat(svg.split("<path ")).hasSize(svg("Reserve").split("<path ").length + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00AD", "\u200B", "\u200D", "\u200E", "\u202A", "\u2060", "\uFE0F", "\uFEFF"})
    void anInvisibleCharacterInANameIsLeftOut(String invisible) {
        assertThat(svg("Wasser" + invisible + "kocher")).isEqualTo(svg("Wasserkocher"));
    }

    @Test
    void aRightToLeftTextThatIsTooLongLosesItsEndAndNotItsBeginning() {
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            double width = typesetter.width("אבג דהו", 3) + 0.01;
            assertThat(typesetter.wrap("אבג דהו זחט", 3, width, 1).getFirst())
                    .startsWith("…")
                    .endsWith("גבא");
        }
    }

    private static String svg(String product) {
        return SampleLabels.proof(
                        SampleLabels.roll(100, 50, 300, Symbology.QR, LabelPart.NAMES), SampleLabels.facts(product, ""))
                .svg();
    }
}
