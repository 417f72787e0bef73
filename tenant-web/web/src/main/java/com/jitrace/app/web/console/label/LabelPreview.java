package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelProof;
import com.jitrace.app.goods.label.LabelStock;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A label as a page shows it.
 *
 * @param image its address; "" when it cannot be drawn
 * @param caption its measures, or what is wrong
 */
public record LabelPreview(String image, String caption, List<String> warnings) {

    static LabelPreview missing(String why) {
        return new LabelPreview("", why, List.of());
    }

    static LabelPreview of(LabelDesign design, LabelProof proof, Texts texts) {
        return switch (proof) {
            case LabelProof.Printable fits ->
                new LabelPreview(
                        SvgAddress.of(fits.svg()),
                        size(design, texts) + " · "
                                + texts.say("labels.measures", fits.moduleMillimetres(), fits.letterMillimetres()),
                        fits.warnings().stream()
                                .map(warning -> warning.in(texts))
                                .toList());
            case LabelProof.Unprintable not ->
                missing(not.faults().stream()
                        .map(fault -> fault.in(texts))
                        .distinct()
                        .collect(Collectors.joining(" ")));
        };
    }

    static String size(LabelDesign design, Texts texts) {
        return (design.stock() == LabelStock.ROLL
                        ? texts.say("labels.roll", design.width(), design.height())
                        : texts.say("labels.stock." + design.stock()))
                + " · " + design.dpi() + " dpi";
    }
}
