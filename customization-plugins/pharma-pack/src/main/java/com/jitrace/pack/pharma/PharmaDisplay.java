package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.AUTHORISATION;
import static com.jitrace.pack.pharma.PharmaFields.FORM;
import static com.jitrace.pack.pharma.PharmaFields.HOLDER;
import static com.jitrace.pack.pharma.PharmaFields.LEAFLET;
import static com.jitrace.pack.pharma.PharmaFields.NATIONAL_NUMBER;
import static com.jitrace.pack.pharma.PharmaFields.PACK_SIZE;
import static com.jitrace.pack.pharma.PharmaFields.SITE;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MAX;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MIN;
import static com.jitrace.pack.pharma.PharmaFields.STRENGTH;
import static com.jitrace.pack.pharma.PharmaFields.SUBSTANCE;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a patient reads on the page and on the label. */
final class PharmaDisplay {
    private PharmaDisplay() {}

    static List<Finding> reasons(ItemContext item) {
        return MedicineTemperatureStatus.awaitsAssessment(item)
                ? List.of(Finding.warn("pharma.verdict.excursion"))
                : List.of();
    }

    static List<Section> sections(ItemContext item) {
        Values product = item.product().values();
        List<Section.Block> blocks = new ArrayList<>();
        blocks.add(Section.Rows.of(
                product,
                List.of(
                        SUBSTANCE,
                        STRENGTH,
                        FORM,
                        PACK_SIZE,
                        STORAGE_MIN,
                        STORAGE_MAX,
                        NATIONAL_NUMBER,
                        AUTHORISATION,
                        HOLDER)));
        blocks.add(Section.Rows.of(item.lotValues(), List.of(SITE)));
        product.text(LEAFLET)
                .ifPresent(address -> blocks.add(new Section.Link(Phrase.key(LEAFLET.labelKey()), address)));
        return List.of(new Section("pharma.section", blocks));
    }

    static List<Phrase> labelLines(Values product) {
        List<Phrase> lines = new ArrayList<>();
        Stream.of(STRENGTH, NATIONAL_NUMBER)
                .filter(product::has)
                .forEach(field -> lines.add(Phrase.value(field, product)));
        if (product.has(STORAGE_MAX)) {
            Phrase highest = Phrase.value(STORAGE_MAX, product);
            lines.add(
                    product.has(STORAGE_MIN)
                            ? Phrase.key("pharma.label.range", Phrase.value(STORAGE_MIN, product), highest)
                            : Phrase.key("pharma.label.below", highest));
        }
        return lines;
    }
}
