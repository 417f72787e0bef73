package com.jitrace.app.goods.label;

import com.jitrace.app.label.Barcode;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.SvgLabel;
import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A design, laid out for one product and lot.
 *
 * @param common what is the same on each label
 * @param symbol that of {@link LabelItemData#SAMPLE}
 * @param number has the second half of the code on a narrow label
 */
record ItemLabelLayout(
        LabelDesign design,
        LabelCommonData facts,
        LabelCompactness fit,
        List<LabelElement> common,
        LabelElement.Symbol symbol,
        LabelColumnLayout.Slot serial,
        LabelColumnLayout.Slot number,
        Optional<LabelColumnLayout.Slot> hiddenCode) {
    /** What this item's label has besides {@link #common}. */
    List<LabelElement> figures(LabelItemData item, LabelTypesetter typesetter) {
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

    private List<String> lines(LabelItemData item) {
        String numbered = item.ref() + " no. " + item.number();
        if (design.isHidden()) {
            return List.of(inGroups(item.hiddenCode()), numbered);
        }
        String prefix = fit == LabelCompactness.BARE ? "" : "(21)";
        int half = item.code().length() / 2;
        return fit.splitsCode()
                ? List.of(prefix + item.code().substring(0, half), item.code().substring(half))
                : List.of(prefix + item.code(), numbered);
    }

    /** What the brand should know before it prints. */
    List<LocalisableMessage> warnings() {
        if (design.isHidden()) {
            return warningsOfHiddenLabel();
        }
        List<LocalisableMessage> warnings = new ArrayList<>();
        if (!design.symbol().meetsGs1Size(symbol.module())) {
            warnings.add(LocalisableMessage.of("labels.below-retail", design.symbol().moduleMillimetresMin));
        }
        if (fit.splitsCode()) {
            warnings.add(LocalisableMessage.of(fit == LabelCompactness.BARE ? "labels.bare" : "labels.no-number"));
        }
        if (fit == LabelCompactness.BARE && !facts.packLines().isEmpty()) {
            warnings.add(LocalisableMessage.of("labels.lines-left-out", String.join("; ", facts.packLines())));
        }
        return warnings;
    }

    private List<LocalisableMessage> warningsOfHiddenLabel() {
        List<LocalisableMessage> warnings = new ArrayList<>(List.of(LocalisableMessage.of("labels.pair")));
        if (!design.symbol().meetsGs1Size(symbol.module())) {
            warnings.add(LocalisableMessage.of("labels.hidden-small", design.symbol().moduleMillimetresMin));
        }
        if (fit == LabelCompactness.BARE) {
            warnings.add(LocalisableMessage.of("labels.hidden-bare"));
        }
        return warnings;
    }

    private static String inGroups(String code) {
        return code.substring(0, 4) + " " + code.substring(4, 8) + " " + code.substring(8);
    }

    String svg(LabelItemData item, LabelTypesetter typesetter) {
        return SvgLabel.of(design.grid(), common, figures(item, typesetter), typesetter);
    }
}
