package com.jitrace.app.goods.label.logistic;

import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelPageGrid;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.PdfLabelWriter;
import com.jitrace.app.label.PrinterResolution;
import com.jitrace.app.label.SvgLabel;
import com.jitrace.app.label.ZplLabels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files in which logistic labels are given out: for rolls of 100 by 150 mm, or four on a sheet of A4. */
public enum LogisticLabelFormat {
    PDF,
    A4,
    ZPL,
    ZPL300;

    public static Optional<LogisticLabelFormat> named(String name) {
        return Stream.of(values())
                .filter(one -> one.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public boolean isPdf() {
        return this == PDF || this == A4;
    }

    LabelPageGrid grid() {
        return this == A4 ? LabelPageGrid.a4(2, 2, 105, 148.5, 105) : LabelPageGrid.roll(100, 150);
    }

    PrinterResolution resolution() {
        return this == PDF || this == ZPL ? PrinterResolution.DPI_203 : PrinterResolution.DPI_300;
    }

    public byte[] write(List<LogisticUnit> units, String sender) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            Iterator<List<LabelElement>> labels = units.stream()
                    .map(unit -> LogisticLabelLayout.of(unit, sender, this, typesetter))
                    .iterator();
            if (isPdf()) {
                PdfLabelWriter.write(grid(), List.of(), labels, file);
            } else {
                new ZplLabels(grid(), resolution(), typesetter).write(List.of(), labels, file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the labels could not be drawn", e);
        }
        return file.toByteArray();
    }

    /** One label as SVG. */
    public static String preview(LogisticUnit unit, String sender) {
        try (LabelTypesetter typesetter = new LabelTypesetter()) {
            return SvgLabel.of(
                    PDF.grid(), List.of(), LogisticLabelLayout.of(unit, sender, PDF, typesetter), typesetter);
        }
    }
}
