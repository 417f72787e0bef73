package com.jitrace.pack.luxury;

import static com.jitrace.pack.luxury.LuxuryFields.APPENDIX;
import static com.jitrace.pack.luxury.LuxuryFields.APPRAISE;
import static com.jitrace.pack.luxury.LuxuryFields.ATELIER;
import static com.jitrace.pack.luxury.LuxuryFields.CARE;
import static com.jitrace.pack.luxury.LuxuryFields.CATEGORY;
import static com.jitrace.pack.luxury.LuxuryFields.CONDITION;
import static com.jitrace.pack.luxury.LuxuryFields.EDITION;
import static com.jitrace.pack.luxury.LuxuryFields.MATERIALS;
import static com.jitrace.pack.luxury.LuxuryFields.PARTS;
import static com.jitrace.pack.luxury.LuxuryFields.REFERENCE;
import static com.jitrace.pack.luxury.LuxuryFields.REPAIR;
import static com.jitrace.pack.luxury.LuxuryFields.SIZE;
import static com.jitrace.pack.luxury.LuxuryFields.SPECIES;
import static com.jitrace.pack.luxury.LuxuryFields.WORK;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What an owner or buyer reads about a piece on the page and on the label. */
final class LuxuryDisplay {
    private LuxuryDisplay() {}

    static List<Finding> reasons(ItemContext item) {
        LuxuryServiceHistorySummary book = new LuxuryServiceHistorySummary(item);
        List<ProcessStep> repairs = item.steps(REPAIR.id());
        List<Finding> found = new ArrayList<>();
        if (book.isDoubted()) {
            found.add(Finding.stop("luxury.mismatch"));
        }
        if (book.hasOtherParts()) {
            found.add(Finding.warn("luxury.other-parts"));
        }
        if (!repairs.stream().allMatch(book::isAuthorised)) {
            found.add(Finding.warn("luxury.not-authorised"));
        }
        repairs.reversed().stream()
                .filter(book::isAuthorised)
                .findFirst()
                .ifPresent(step ->
                        found.add(Finding.note("luxury.verdict.serviced", LuxuryServiceHistorySummary.day(step))));
        book.nextService()
                .filter(item.today()::isAfter)
                .ifPresent(day -> found.add(Finding.note("luxury.verdict.service-due", day)));
        return found;
    }

    static List<Section> sections(ItemContext item) {
        Values product = item.product().values();
        List<Section.Row> rows = new ArrayList<>(Section.Rows.of(
                        product,
                        List.of(CATEGORY, REFERENCE, MATERIALS, SIZE, ATELIER, EDITION, CARE, SPECIES, APPENDIX))
                .rows());
        new LuxuryServiceHistorySummary(item)
                .warrantyEnd()
                .ifPresent(day -> rows.add(new Section.Row(Phrase.key("luxury.warranty-until"), Phrase.of(day))));
        List<Section.Block> about = new ArrayList<>();
        about.add(new Section.Rows(rows));
        if (product.has(SPECIES)) {
            about.add(new Section.Paragraph(Phrase.key("luxury.travel")));
        }
        return List.of(
                new Section("luxury.section", about),
                Section.of(
                        "luxury.section.service",
                        table(item.steps(REPAIR.id()), List.of(WORK, PARTS)),
                        table(item.steps(APPRAISE.id()), List.of(CONDITION))));
    }

    private static Section.Table table(List<ProcessStep> steps, List<ProductAttribute> fields) {
        List<String> columns = Stream.concat(
                        Stream.of("luxury.column.day"), fields.stream().map(ProductAttribute::labelKey))
                .toList();
        return new Section.Table(
                columns,
                steps.stream()
                        .map(step -> Stream.concat(
                                        Stream.of(Phrase.of(LuxuryServiceHistorySummary.day(step))),
                                        fields.stream().map(field -> Phrase.value(field, step.values())))
                                .toList())
                        .toList());
    }

    static List<Phrase> labelLines(Values product) {
        return Stream.of(REFERENCE, EDITION, SPECIES)
                .filter(product::has)
                .<Phrase>map(field -> Phrase.key("luxury.label." + field.id(), Phrase.value(field, product)))
                .toList();
    }
}
