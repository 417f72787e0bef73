package com.jitrace.app.goods.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The label of a case with neighbouring items of one batch.
 *
 * @param number its SSCC, or its id on the chain
 * @param first index of the first item
 * @param about for people: part number, lot, supplier
 */
public record CaseLabel(String number, String ref, int first, int last, List<String> about) {
    private static final int SSCC_DIGITS = 18;

    /** The labels as PDF; an SSCC is printed as a GS1 Digital Link. */
    public static byte[] sheets(List<CaseLabel> labels, BaseUrl base) {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        try (LabelSheets sheets = new LabelSheets()) {
            for (int at = 0; at < labels.size(); at += LabelSheets.LABELS_PER_PAGE) {
                sheets.addPage(
                        labels.subList(at, Math.min(labels.size(), at + LabelSheets.LABELS_PER_PAGE)),
                        label -> label.isSscc() ? base.value() + "/00/" + label.number : label.number,
                        CaseLabel::lines,
                        CaseLabel::about);
            }
            sheets.writeTo(pdf);
        } catch (IOException e) {
            throw new UncheckedIOException("the labels could not be drawn", e);
        }
        return pdf.toByteArray();
    }

    public CaseLabel naming(List<String> words) {
        return new CaseLabel(number, ref, first, last, words);
    }

    private boolean isSscc() {
        return number.length() == SSCC_DIGITS;
    }

    private List<String> lines() {
        int half = number.length() / 2;
        return List.of(
                (isSscc() ? "(00)" : "") + number.substring(0, half),
                number.substring(half),
                ref + " " + (first + 1) + "-" + (last + 1));
    }
}
