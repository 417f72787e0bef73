package com.jitrace.app.label;

import java.util.List;

/** Something that is printed on a label. */
public sealed interface LabelElement {
    /** @param line ASCII without controls, or a line from {@link LabelTypesetter#wrap} */
    record Text(double x, double baseline, double size, String line) implements LabelElement {}

    /** A filled rectangle. */
    record Box(double x, double y, double width, double height) implements LabelElement {}

    record Image(double x, double y, double width, double height, LabelLogo logo) implements LabelElement {}

    /** The position is that of its first module; the layout leaves the empty border. */
    record Symbol(double x, double y, double module, Barcode barcode) implements LabelElement {}

    static List<LabelElement> frame(double x, double y, double width, double height) {
        double line = 0.25;
        return List.of(
                new Box(x, y, width, line),
                new Box(x, y + height - line, width, line),
                new Box(x, y, line, height),
                new Box(x + width - line, y, line, height));
    }
}
