package com.jitrace.app.goods.label;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.label.LabelElement;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.PdfLabelWriter;
import com.jitrace.app.label.ZplLabels;
import com.jitrace.app.table.CsvLineWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes one file of labels, and leaves the stream open. */
record LabelFileWriter(ItemLabelLayout layout, LabelTypesetter typesetter) {
    private static final List<String> COLUMNS =
            List.of("number", "gtin", "serial", "digital_link", "element_string", "lot", "expires", "best_before");

    void write(LabelFormat format, Stream<LabelItemData> items, OutputStream out) throws IOException {
        LabelDesign design = layout.design();
        switch (format) {
            case PDF -> PdfLabelWriter.write(design.grid(), layout.common(), figures(items), out);
            case ZPL ->
                new ZplLabels(design.grid(), design.resolution(), typesetter)
                        .write(layout.common(), figures(items), out);
            case SVG -> writeDrawings(items.iterator(), out);
            case CSV -> writeRows(items.iterator(), out);
        }
    }

    private Iterator<List<LabelElement>> figures(Stream<LabelItemData> items) {
        return items.map(item -> layout.figures(item, typesetter)).iterator();
    }

    private void writeDrawings(Iterator<LabelItemData> items, OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        while (items.hasNext()) {
            LabelItemData item = items.next();
            zip.putNextEntry(new ZipEntry(String.format(Locale.ROOT, "%s-%07d.svg", item.ref(), item.number())));
            zip.write(layout.svg(item, typesetter).getBytes(StandardCharsets.UTF_8));
        }
        zip.finish();
    }

    private void writeRows(Iterator<LabelItemData> items, OutputStream out) throws IOException {
        LabelCommonData facts = layout.facts();
        out.write(row(COLUMNS, "inner_code", "inner_link"));
        while (items.hasNext()) {
            LabelItemData item = items.next();
            out.write(row(
                    List.of(
                            String.valueOf(item.number()),
                            facts.gtin(),
                            item.code(),
                            facts.link(layout.design().symbol(), item.code()),
                            facts.elements(item.code()).readable(),
                            facts.lot().name(),
                            LotDates.text(facts.lot().expires()),
                            LotDates.text(facts.lot().bestBefore())),
                    item.hiddenCode(),
                    facts.symbolLink(layout.design().symbol(), item)));
        }
    }

    private byte[] row(List<String> cells, String hiddenCode, String hiddenLink) {
        List<String> all = new ArrayList<>(cells);
        if (layout.design().has(LabelDesign.LabelPart.HIDDEN_CODE)) {
            all.add(hiddenCode);
        }
        if (layout.design().isHidden()) {
            all.add(hiddenLink);
        }
        return CsvLineWriter.of(all).getBytes(StandardCharsets.UTF_8);
    }
}
