package com.jitrace.app.goods.label;

import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.SvgLabel;
import com.jitrace.app.label.Typesetter;
import com.jitrace.app.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A design, laid out for one product and lot.
 *
 * @param common what is the same on each label
 * @param symbol that of {@link LabelItem#SAMPLE}
 * @param number has the second half of the code on a narrow label
 */
record ItemLayout(
        LabelDesign design,
        LabelFacts facts,
        LabelFit fit,
        List<LabelElement> common,
        LabelElement.Symbol symbol,
        LabelColumn.Slot serial,
        LabelColumn.Slot number,
        Optional<LabelColumn.Slot> hiddenCode) {
    /** What this item's label has besides {@link #common}. */
    List<LabelElement> figures(LabelItem item, Typesetter typesetter) {
        Barcode barcode = symbol.barcode() instanceof Barcode.Gs1Matrix sample
                ? new Barcode.Gs1Matrix(facts.elements(item.code()), sample.side())
                : new Barcode.Qr(facts.symbolLink(design.symbol(), item));
        List<String> lines = lines(item);
        List<LabelElement> figures = new ArrayList<>(List.of(
                new LabelElement.Symbol(symbol.x(), symbol.y(), symbol.module(), barcode),
                serial.fill(lines.getFirst(), typesetter),
                number.fill(lines.getLast(), typesetter)));
        hiddenCode.ifPresent(slot -> figures.add(slot.fill(inGroups(item.hiddenCode()), typesetter)));
        return figures;
    }

    private List<String> lines(LabelItem item) {
        String numbered = item.ref() + " no. " + item.number();
        if (design.isHidden()) {
            return List.of(inGroups(item.hiddenCode()), numbered);
        }
        String prefix = fit == LabelFit.BARE ? "" : "(21)";
        int half = item.code().length() / 2;
        return fit.splitsCode()
                ? List.of(prefix + item.code().substring(0, half), item.code().substring(half))
                : List.of(prefix + item.code(), numbered);
    }

    /** What the brand should know before it prints. */
    List<Sentence> warnings() {
        if (design.isHidden()) {
            return warningsOfHiddenLabel();
        }
        List<Sentence> warnings = new ArrayList<>();
        if (!design.symbol().meetsGs1Size(symbol.module())) {
            warnings.add(Sentence.of("labels.below-retail", design.symbol().moduleMillimetresMin));
        }
        if (fit.splitsCode()) {
            warnings.add(Sentence.of(fit == LabelFit.BARE ? "labels.bare" : "labels.no-number"));
        }
        if (fit == LabelFit.BARE && !facts.packLines().isEmpty()) {
            warnings.add(Sentence.of("labels.lines-left-out", String.join("; ", facts.packLines())));
        }
        return warnings;
    }

    private List<Sentence> warningsOfHiddenLabel() {
        List<Sentence> warnings = new ArrayList<>(List.of(Sentence.of("labels.pair")));
        if (!design.symbol().meetsGs1Size(symbol.module())) {
            warnings.add(Sentence.of("labels.hidden-small", design.symbol().moduleMillimetresMin));
        }
        if (fit == LabelFit.BARE) {
            warnings.add(Sentence.of("labels.hidden-bare"));
        }
        return warnings;
    }

    private static String inGroups(String code) {
        return code.substring(0, 4) + " " + code.substring(4, 8) + " " + code.substring(8);
    }

    String svg(LabelItem item, Typesetter typesetter) {
        return SvgLabel.of(design.grid(), common, figures(item, typesetter), typesetter);
    }
}
