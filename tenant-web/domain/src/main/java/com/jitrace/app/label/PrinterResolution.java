package com.jitrace.app.label;

import java.util.Optional;
import java.util.stream.Stream;

/** The dots of a printer. A module is a whole number of them, or its bars would differ in width. */
public enum PrinterResolution {
    DPI_203(203, 0.125),
    DPI_300(300, 25.4 / 300);

    private final int dpi;
    private final double dotMillimetres;

    PrinterResolution(int dpi, double dotMillimetres) {
        this.dpi = dpi;
        this.dotMillimetres = dotMillimetres;
    }

    public static Optional<PrinterResolution> of(int dpi) {
        return Stream.of(values()).filter(one -> one.dpi == dpi).findFirst();
    }

    public int dots(double millimetres) {
        return (int) Math.round(millimetres / dotMillimetres);
    }

    public double millimetres(int dots) {
        return dots * dotMillimetres;
    }

    public double nearest(double millimetres) {
        return millimetres(dots(millimetres));
    }
}
