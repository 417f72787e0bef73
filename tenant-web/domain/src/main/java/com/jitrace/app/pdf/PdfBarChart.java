package com.jitrace.app.pdf;

import java.awt.Color;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;

/** Draws up to three series as groups of bars, with a scale and a legend. An amount below zero has no bar. */
public record PdfBarChart(List<String> labels, List<Series> series, Locale locale) {
    private static final List<Color> COLOURS = List.of(new Color(0x1F5FBF), new Color(0x3FA796), new Color(0xC0392B));
    private static final float HEIGHT = 130;
    private static final float SCALE_WIDTH = 40;
    private static final float KEY = 7;
    private static final int STEPS = 4;
    private static final PdfTextStyle TEXT = PdfTextStyle.SMALL;

    public record Series(String title, List<Long> amounts) {}

    /** All amounts in words, for those who cannot see the chart. */
    String description() {
        return series.stream()
                .map(one -> IntStream.range(0, labels.size())
                        .mapToObj(
                                index -> labels.get(index) + " " + one.amounts().get(index))
                        .collect(Collectors.joining(", ", one.title() + ": ", ".")))
                .collect(Collectors.joining(" "));
    }

    void draw(PdfPageFlow pages, PdfFonts fonts, PDStructureElement figure) throws IOException {
        pages.need(HEIGHT + 4 * TEXT.leading());
        pages.down(TEXT.leading());
        float base = pages.y() - HEIGHT;
        long step = step();
        NumberFormat compact = NumberFormat.getCompactNumberInstance(locale, NumberFormat.Style.SHORT);
        compact.setMaximumFractionDigits(1);
        for (int line = 0; line <= STEPS; line++) {
            pages.moveTo(base + line * HEIGHT / STEPS);
            pages.box(PdfPageFlow.LEFT + SCALE_WIDTH, PdfPageFlow.WIDTH - SCALE_WIDTH, 0.4f, PdfTextStyle.RULE);
            pages.moveTo(pages.y() + TEXT.leading() / 2);
            pages.line(compact.format(line * step), PdfPageFlow.LEFT, TEXT, figure);
        }
        float groupWidth = (PdfPageFlow.WIDTH - SCALE_WIDTH) / labels.size();
        float barWidth = groupWidth / (series.size() + 1);
        for (int group = 0; group < labels.size(); group++) {
            float left = PdfPageFlow.LEFT + SCALE_WIDTH + group * groupWidth;
            for (int one = 0; one < series.size(); one++) {
                float height = HEIGHT * Math.max(0, series.get(one).amounts().get(group)) / (STEPS * step);
                pages.moveTo(base + height);
                if (height > 0) {
                    pages.box(left + (one + 0.5f) * barWidth, barWidth, height, COLOURS.get(one));
                }
            }
            pages.moveTo(base - 2);
            pages.line(
                    labels.get(group),
                    left + (groupWidth - fonts.width(labels.get(group), TEXT.size())) / 2,
                    TEXT,
                    figure);
        }
        pages.down(TEXT.leading() + KEY / 2);
        legend(pages, fonts, figure);
    }

    private void legend(PdfPageFlow pages, PdfFonts fonts, PDStructureElement figure) throws IOException {
        float top = pages.y();
        float x = PdfPageFlow.LEFT + SCALE_WIDTH;
        for (int one = 0; one < series.size(); one++) {
            pages.moveTo(top - (TEXT.leading() - KEY) / 2);
            pages.box(x, KEY, KEY, COLOURS.get(one));
            pages.moveTo(top);
            pages.line(series.get(one).title(), x + 1.5f * KEY, TEXT, figure);
            x += 4 * KEY + fonts.width(series.get(one).title(), TEXT.size());
        }
        pages.down(TEXT.leading());
    }

    /** The smallest number with one significant digit with which the scale reaches the largest amount. */
    private long step() {
        long least = Math.max(
                1,
                Math.ceilDiv(
                        series.stream().flatMap(one -> one.amounts().stream()).reduce(0L, Math::max), STEPS));
        return new BigDecimal(least).round(new MathContext(1, RoundingMode.UP)).longValue();
    }
}
