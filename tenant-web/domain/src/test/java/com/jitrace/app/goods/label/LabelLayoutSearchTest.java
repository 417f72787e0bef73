package com.jitrace.app.goods.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.label.LabelDesign.LabelPart;
import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.Gs1Data;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.rules.TestSize;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelLayoutSearchTest {
    @Test
    void whatIsLaidOutStaysOnTheLabelAndOutOfTheQuietZone() {
        SplittableRandom random = new SplittableRandom(43);
        List<LabelCommonData> facts =
                List.of(SampleLabels.facts(""), SampleLabels.facts("A long name ".repeat(8), "W".repeat(20)));
        int fitting = 0;
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            for (int i = 0; i < 60; i++) {
                LabelDesign design = SampleLabels.roll(
                        random.nextInt(15, 100),
                        random.nextInt(12, 80),
                        random.nextBoolean() ? 203 : 300,
                        List.of(Symbology.values()).get(i % 4),
                        Stream.of(LabelPart.values())
                                .filter(part -> random.nextBoolean())
                                .toArray(LabelPart[]::new));
                Optional<ItemLabelLayout> layout = LabelLayoutSearch.best(design, facts.get(i / 4 % 2), typesetter);
                if (layout.isPresent()) {
                    fitting++;
                    check(layout.get(), typesetter);
                }
            }
        }
        assertThat(fitting).isBetween(20, 59);
    }

    @ParameterizedTest
    @CsvSource({
        "15, 15, 300, QR_SHORT, BARE",
        "16, 16, 203, QR_SHORT, BARE",
        "24, 12, 300, QR_SHORT, BARE",
        "20, 20, 300, QR, NARROW",
        "25, 25, 300, QR, SMALL",
        "30, 30, 300, QR, USUAL"
    })
    void aSmallLabelGivesUpNoMoreThanItMust(int width, int height, int dpi, Symbology symbol, LabelCompactness fit) {
        LabelDesign design = new LabelDesign("Small", LabelPaper.ROLL, width, height, dpi, symbol, Set.of(), "", "");
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            ItemLabelLayout layout = LabelLayoutSearch.best(design, SampleLabels.facts(""), typesetter)
                    .orElseThrow();
            assertThat(layout.fit()).isEqualTo(fit);
            check(layout, typesetter);
        }
    }

    private static void check(ItemLabelLayout layout, LabelTypesetter typesetter) {
        LabelDesign design = layout.design();
        boolean healthcare = design.symbol() == Symbology.DATA_MATRIX_HEALTHCARE;
        assertThat(layout.symbol().module()).isBetween(healthcare ? 0.2539 : 0.25, 0.99);
        assertThat(layout.warnings().contains(LocalisableMessage.of("labels.below-retail", 0.396)))
                .isEqualTo(!healthcare && layout.symbol().module() < 0.396);
        Rectangle2D label = new Rectangle2D.Double(0, 0, design.width(), design.height());
        Rectangle2D quiet = area(layout.symbol(), typesetter);
        LabelItemData widest = new LabelItemData("WWWWW", 1_000_000, "W".repeat(20), "W".repeat(13));
        assertThat(Stream.concat(layout.common().stream(), layout.figures(widest, typesetter).stream()))
                .as(design.toString())
                .isNotEmpty()
                .allMatch(figure -> label.contains(area(figure, typesetter)))
                .allMatch(
                        figure -> figure instanceof LabelElement.Symbol || !quiet.intersects(area(figure, typesetter)));
    }

    private static Rectangle2D area(LabelElement figure, LabelTypesetter typesetter) {
        return switch (figure) {
            case LabelElement.Text text ->
                new Rectangle2D.Double(
                        text.x(),
                        text.baseline() - 0.9 * text.size(),
                        typesetter.width(text.line(), text.size()),
                        1.1 * text.size());
            case LabelElement.Box box -> new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height());
            case LabelElement.Image image ->
                new Rectangle2D.Double(image.x(), image.y(), image.width(), image.height());
            case LabelElement.Symbol symbol -> {
                double quiet = (symbol.barcode() instanceof Barcode.Qr ? 4 : 1) * symbol.module();
                double side = symbol.barcode().widthModules() * symbol.module() + 2 * quiet;
                yield new Rectangle2D.Double(symbol.x() - quiet, symbol.y() - quiet, side, side);
            }
        };
    }

    @Test
    void eachCodeFitsTheMatrixOfItsRun() {
        SplittableRandom random = new SplittableRandom(43);
        for (int i = 0; i < TestSize.of("matrices", 200_000, 3_000); i++) {
            String signs =
                    List.of("AB01-", "abcXYZ019-_/*>", "0123456789L", "ABCDEF").get(i % 4);
            String lot = random.ints(random.nextInt(21), 0, signs.length())
                    .mapToObj(at -> signs.substring(at, at + 1))
                    .collect(Collectors.joining());
            Gs1Data start = Gs1Data.of("01", SampleLabels.GTIN)
                    .and(SampleLabels.lot(lot).elements());
            int side = Barcode.Gs1Matrix.fitting(start.and("21", LabelItemData.SAMPLE.code()))
                    .side();
            assertThat(new Barcode.Gs1Matrix(
                                    start.and("21", SampleLabels.item(i).code()), side)
                            .widthModules())
                    .isEqualTo(side);
        }
    }

    @ParameterizedTest
    @CsvSource({"16, 18, 300", "18, 20, 300", "24, 26, 203", "40, 20, 300"})
    void aCapHasItsHiddenCodeAndItsNumber(int width, int height, int dpi) {
        LabelDesign design = SampleLabels.roll(width, height, dpi, Symbology.QR_HIDDEN);
        assertThat(SampleLabels.proof(design, SampleLabels.facts("L7")).svg(SampleLabels.item(11)))
                .contains("M4TZ 9PKC 01DXW", "7F3KQ no. 12")
                .doesNotContain(SampleLabels.GTIN);
        assertThat(LabelDesign.parse(design.stored())).isEqualTo(design);
        assertThat(design.stored()).as("what release 0.4 reads").contains("\"symbol\":\"QR_SHORT\"");
    }

    @Test
    void whatCannotBePrintedIsRefused() {
        assertThat(Stream.of(
                        LabelPrintCheck.of(SampleLabels.roll(20, 15, 300, Symbology.QR), SampleLabels.facts("")),
                        LabelPrintCheck.of(LabelDesign.STANDARD, SampleLabels.facts("一号")),
                        LabelPrintCheck.of(LabelDesign.STANDARD, SampleLabels.facts("Wine 🍷", "")),
                        LabelPrintCheck.of(SampleLabels.roll(60, 40, 72, Symbology.QR), SampleLabels.facts(""))))
                .map(proof -> ((LabelPrintCheck.Unprintable) proof)
                        .faults()
                        .getFirst()
                        .why()
                        .key())
                .containsExactly("labels.too-small", "labels.lot-bad", "labels.names-bad", "labels.dpi-bad");
    }
}
