package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelPaper;
import com.jitrace.app.goods.label.LabelPrintCheck;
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

    static LabelPreview of(LabelDesign design, LabelPrintCheck proof, Texts texts) {
        return switch (proof) {
            case LabelPrintCheck.Printable fits ->
                new LabelPreview(
                        SvgDataUrl.of(fits.svg()),
                        size(design, texts) + " · "
                                + texts.say("labels.measures", fits.moduleMillimetres(), fits.letterMillimetres()),
                        fits.warnings().stream()
                                .map(warning -> warning.in(texts))
                                .toList());
            case LabelPrintCheck.Unprintable not ->
                missing(not.faults().stream()
                        .map(fault -> fault.in(texts))
                        .distinct()
                        .collect(Collectors.joining(" ")));
        };
    }

    static String size(LabelDesign design, Texts texts) {
        return (design.stock() == LabelPaper.ROLL
                        ? texts.say("labels.roll", design.width(), design.height())
                        : texts.say("labels.stock." + design.stock()))
                + " · " + design.dpi() + " dpi";
    }
}
