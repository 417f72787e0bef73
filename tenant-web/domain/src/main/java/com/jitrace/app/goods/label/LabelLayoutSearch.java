package com.jitrace.app.goods.label;

import com.jitrace.app.goods.label.LabelDesign.LabelPart;
import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.Gs1Data;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.ZplLabels;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the layout with the largest symbol and letters that fit on a label. It shortens long names, and gives up what its {@link LabelCompactness} allows. */
final class LabelLayoutSearch {
    private static final List<Double> LETTER_SIZES_MM = List.of(3.6, 3.2, 2.8, 2.5, 2.3, 2.1, 2.0, 1.8, 1.65, 1.5);

    /** Chinese characters need so many. */
    private static final int LETTER_DOTS_MIN = 16;

    /** Symbol and text are in balance when a letter is as high as so many modules. */
    private static final double MODULES_PER_LETTER = 4;

    private static final double THIN_MARGIN_MM = 0.4;

    private static final double HEADING_EMS_MIN = 7;
    private static final double HIDDEN_CODE_EMS = 3;
    private static final double HIDDEN_LINE_EMS = 9.5;
    private static final double BORDER_GAP_MM = 2;

    /** Where the heading and the readable text are, seen from the symbol. */
    private enum Arrangement {
        BOTH_BESIDE,
        TEXT_BELOW,
        BOTH_BELOW
    }

    private final LabelDesign design;
    private final LabelCommonData facts;
    private final LabelCompactness fit;
    private final LabelTypesetter typesetter;
    private final Barcode barcode;
    private final int sideModules;
    private final double border;
    private final double margin;

    private LabelLayoutSearch(
            LabelDesign design, LabelCommonData facts, LabelCompactness fit, LabelTypesetter typesetter) {
        this.fit = fit;
        this.design = design;
        this.facts = facts;
        this.typesetter = typesetter;
        String code = LabelItemData.SAMPLE.code();
        barcode = design.symbol().isQr()
                ? new Barcode.Qr(facts.symbolLink(design.symbol(), LabelItemData.SAMPLE))
                : Barcode.Gs1Matrix.fitting(facts.elements(code));
        sideModules = barcode.widthModules();
        double edge = fit != LabelCompactness.USUAL && design.stock() == LabelPaper.ROLL
                ? THIN_MARGIN_MM
                : design.stock().marginMillimetres();
        border = design.has(LabelPart.CERTIFICATE) && fit != LabelCompactness.BARE ? edge : 0;
        margin = edge + (border > 0 ? BORDER_GAP_MM : 0);
    }

    /** Empty when the label is too small. */
    static Optional<ItemLabelLayout> best(LabelDesign design, LabelCommonData facts, LabelTypesetter typesetter) {
        return Stream.of(LabelCompactness.values())
                .filter(fit -> fit.suits(design.symbol()))
                .flatMap(fit -> new LabelLayoutSearch(design, facts, fit, typesetter).largest().stream())
                .findFirst();
    }

    private Optional<ItemLabelLayout> largest() {
        return IntStream.rangeClosed(1, ZplLabels.MODULE_DOTS_MAX)
                .mapToObj(design.resolution()::millimetres)
                .filter(module -> fit.allows(design.symbol(), module))
                .flatMap(module -> Stream.of(Arrangement.values())
                        .flatMap(arrangement -> withLargestLetters(arrangement, module).stream()))
                .max(Comparator.<ItemLabelLayout>comparingDouble(one -> Math.min(
                                one.serial().size(),
                                MODULES_PER_LETTER * one.symbol().module()))
                        .thenComparingDouble(
                                one -> one.serial().size() * one.symbol().module()));
    }

    private Optional<ItemLabelLayout> withLargestLetters(Arrangement arrangement, double module) {
        return LETTER_SIZES_MM.stream()
                .filter(size -> design.resolution().dots(size) >= LETTER_DOTS_MIN)
                .flatMap(size -> attempt(arrangement, module, size).stream())
                .findFirst();
    }

    private Optional<ItemLabelLayout> attempt(Arrangement arrangement, double module, double size) {
        // more than the standard asks for, because neither a cut nor a letter lies exactly
        double quiet = barcode.quietModules() * module + (fit == LabelCompactness.USUAL ? 0.6 : 0.25);
        double corner = design.resolution().nearest(Math.max(margin, border + quiet));
        double behindSymbol = corner + sideModules * module + quiet;
        double bottom = design.grid().height() - margin - (hasHiddenField() ? HIDDEN_CODE_EMS * size : 0);
        List<LabelElement> common = new ArrayList<>();
        LabelColumnLayout heading = arrangement == Arrangement.BOTH_BELOW
                ? column(common, indent(arrangement, corner, codeEms() * size), behindSymbol, size)
                : column(common, behindSymbol, corner, size);
        if (2 * corner + sideModules * module
                        > Math.min(design.grid().width(), design.grid().height())
                || (hasHiddenField() && behindSymbol > bottom)
                || !heading.holds(HEADING_EMS_MIN)) {
            return Optional.empty();
        }
        if (fit != LabelCompactness.BARE) {
            writeHeading(heading);
        }
        LabelColumnLayout text = arrangement == Arrangement.TEXT_BELOW
                ? column(common, corner, Math.max(behindSymbol, heading.bottom()), size)
                : heading;
        if (hasTradeData()) {
            text.text("(01)" + facts.gtin(), 1);
            text.text(
                    facts.lot().elements().stream()
                            .map(Gs1Data.Element::readable)
                            .collect(Collectors.joining(" ")),
                    1);
        }
        LabelColumnLayout.Slot serial = text.slot(1);
        LabelColumnLayout.Slot number = text.slot(1);
        if (hasTradeData()) {
            facts.packLines().forEach(line -> text.text(line, 1));
        }
        if (text.bottom() > bottom || !text.holds(codeEms()) || !holdsHiddenField(common, corner, size)) {
            return Optional.empty();
        }
        if (border > 0) {
            common.addAll(LabelElement.frame(
                    border,
                    border,
                    design.grid().width() - 2 * border,
                    design.grid().height() - 2 * border));
        }
        Optional<LabelColumnLayout.Slot> hidden =
                hasHiddenField() ? Optional.of(hiddenField(common, corner, bottom, size)) : Optional.empty();
        return Optional.of(new ItemLabelLayout(
                design,
                facts,
                fit,
                common,
                new LabelElement.Symbol(indent(arrangement, corner, sideModules * module), corner, module, barcode),
                serial,
                number,
                hidden));
    }

    private boolean hasHiddenField() {
        return design.has(LabelPart.HIDDEN_CODE) && !design.isHidden();
    }

    private boolean hasTradeData() {
        return fit != LabelCompactness.BARE && !design.isHidden();
    }

    private double codeEms() {
        return design.isHidden() ? HIDDEN_LINE_EMS : fit.codeEms;
    }

    /** A symbol with nothing but the code below it is centred, and so is the code. */
    private double indent(Arrangement arrangement, double corner, double width) {
        return fit == LabelCompactness.BARE && arrangement == Arrangement.BOTH_BELOW
                ? design.resolution().nearest(Math.max(corner, (design.grid().width() - width) / 2))
                : corner;
    }

    private boolean holdsHiddenField(List<LabelElement> common, double left, double size) {
        return !hasHiddenField() || column(common, left, 0, size).holds(LabelCompactness.USUAL.codeEms);
    }

    private LabelColumnLayout column(List<LabelElement> common, double left, double top, double size) {
        return new LabelColumnLayout(
                common, typesetter, left, top, design.grid().width() - margin - left, size);
    }

    private void writeHeading(LabelColumnLayout column) {
        facts.logo().filter(logo -> design.has(LabelPart.LOGO)).ifPresent(column::logo);
        if (design.has(LabelPart.CERTIFICATE)) {
            column.text(String.join(" ", inItsLanguages("labels.certificate")), 1.3);
            column.gap();
        }
        if (design.has(LabelPart.NAMES)) {
            column.text(facts.brand(), 1.15, 2);
            column.text(facts.product(), 1, 2);
            column.gap();
        }
        column.text(design.chinese(), 1.1);
        column.text(design.english(), 1.1);
        column.gap();
    }

    /** The second part, across the bottom: a caption, and a frame for the scratch coating. */
    private LabelColumnLayout.Slot hiddenField(List<LabelElement> common, double left, double top, double size) {
        LabelColumnLayout caption = column(common, left, top + size / 2, size);
        inItsLanguages("labels.hidden").forEach(words -> caption.text(words, 1));
        double frameLeft = left + 6.2 * size;
        double width = Math.min(design.grid().width() - margin - frameLeft, 14 * size);
        common.addAll(LabelElement.frame(frameLeft, top + size / 2, width, (HIDDEN_CODE_EMS - 0.5) * size));
        return new LabelColumnLayout.Slot(frameLeft + size / 2, top + 2.2 * size, 1.3 * size, width - size);
    }

    /** In the languages in which the design has words; in English if it has none. */
    private List<String> inItsLanguages(String key) {
        BilingualText words = new BilingualText(
                Texts.in(design.language().orElse(Language.ENGLISH)).say(key),
                Texts.in(Language.CHINESE).say(key));
        if (design.chinese().isEmpty()) {
            return List.of(words.english());
        }
        return design.english().isEmpty() ? List.of(words.chinese()) : List.of(words.chinese(), words.english());
    }
}
