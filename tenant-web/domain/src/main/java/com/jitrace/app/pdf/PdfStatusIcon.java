package com.jitrace.app.pdf;

import java.util.List;

/** A symbol drawn before a sentence that says the same in words. The strokes are in ems from the left end of the base line. */
public enum PdfStatusIcon {
    TICK(List.of(List.of(0.05f, 0.32f, 0.27f, 0.08f, 0.68f, 0.62f))),
    CROSS(List.of(List.of(0.1f, 0.08f, 0.62f, 0.6f), List.of(0.1f, 0.6f, 0.62f, 0.08f))),
    DASH(List.of(List.of(0.08f, 0.32f, 0.62f, 0.32f)));

    private final List<List<Float>> strokes;

    PdfStatusIcon(List<List<Float>> strokes) {
        this.strokes = strokes;
    }

    List<List<Float>> strokes() {
        return strokes;
    }
}
