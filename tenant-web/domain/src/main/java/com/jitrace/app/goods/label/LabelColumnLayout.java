package com.jitrace.app.goods.label;

import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelLogo;
import com.jitrace.app.label.LabelTypesetter;
import java.util.List;

/** Stacks the parts of a label from top to bottom. */
final class LabelColumnLayout {
    static final double LINE_EMS = 1.2;
    private static final double LOGO_EMS = 2.6;

    /** The place of a text that differs on each label. */
    record Slot(double x, double baseline, double size, double width) {
        LabelElement fill(String line, LabelTypesetter typesetter) {
            return typesetter.fit(new LabelElement.Text(x, baseline, size, line), width);
        }
    }

    private final List<LabelElement> figures;
    private final LabelTypesetter typesetter;
    private final double left;
    private final double width;
    private final double size;
    private double bottom;

    /** @param figures gets what is drawn */
    LabelColumnLayout(
            List<LabelElement> figures,
            LabelTypesetter typesetter,
            double left,
            double top,
            double width,
            double size) {
        this.figures = figures;
        this.typesetter = typesetter;
        this.left = left;
        this.bottom = top;
        this.width = width;
        this.size = size;
    }

    double bottom() {
        return bottom;
    }

    boolean holds(double ems) {
        return ems * size <= width;
    }

    void gap() {
        bottom += size / 3;
    }

    void logo(LabelLogo logo) {
        double height = Math.min(LOGO_EMS * size, width / logo.widthPerHeight());
        figures.add(new LabelElement.Image(left, bottom, height * logo.widthPerHeight(), height, logo));
        bottom += height;
        gap();
    }

    /** Writes all of the words. */
    void text(String words, double scale) {
        text(words, scale, Integer.MAX_VALUE);
    }

    void text(String words, double scale, int linesMax) {
        for (String line : typesetter.wrap(words, scale * size, width, linesMax)) {
            figures.add(slot(scale).fill(line, typesetter));
        }
    }

    Slot slot(double scale) {
        Slot slot = new Slot(left, bottom + 0.9 * scale * size, scale * size, width);
        bottom += LINE_EMS * scale * size;
        return slot;
    }
}
