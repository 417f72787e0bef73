package com.jitrace.pack.food;

import static com.jitrace.pack.food.FoodFields.ALLERGENS;
import static com.jitrace.pack.food.FoodFields.HARVESTED_ON;
import static com.jitrace.pack.food.FoodFields.HARVEST_AREA;
import static com.jitrace.pack.food.FoodFields.INGREDIENTS;
import static com.jitrace.pack.food.FoodFields.LICENCE;
import static com.jitrace.pack.food.FoodFields.NET_QUANTITY;
import static com.jitrace.pack.food.FoodFields.ORIGIN;
import static com.jitrace.pack.food.FoodFields.STORAGE_MAX;
import static com.jitrace.pack.food.FoodFields.STORAGE_MIN;
import static com.jitrace.pack.food.FoodFields.TEMPERATURE;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What a consumer reads about a food on the page and on the label. */
final class FoodDisplay {
    private FoodDisplay() {}

    static List<Finding> reasons(ItemContext item) {
        ColdChain chain = ColdChain.of(item, item.steps());
        List<Finding> found = new ArrayList<>();
        if (chain.isBroken()) {
            found.add(Finding.stop("food.verdict.broken", chain.outside().toMinutes()));
        }
        chain.openExcursion()
                .ifPresent(reading ->
                        found.add(Finding.warn("food.verdict.excursion", Phrase.value(TEMPERATURE, reading.values()))));
        return found;
    }

    static List<Section> sections(ItemContext item) {
        Values product = item.product().values();
        Section about = Section.of(
                "food.section",
                Section.Rows.of(
                        product,
                        List.of(INGREDIENTS, ALLERGENS, NET_QUANTITY, ORIGIN, LICENCE, STORAGE_MIN, STORAGE_MAX)),
                Section.Rows.of(item.lotValues(), List.of(HARVESTED_ON, HARVEST_AREA)));
        List<Section.Point> readings = item.steps().stream()
                .flatMap(step ->
                        step.values().number(TEMPERATURE).map(value -> new Section.Point(step.at(), value)).stream())
                .sorted(Comparator.comparing(Section.Point::at))
                .toList();
        if (readings.isEmpty()) {
            return List.of(about);
        }
        List<BigDecimal> limits = Stream.of(STORAGE_MIN, STORAGE_MAX)
                .flatMap(limit -> product.number(limit).stream())
                .toList();
        return List.of(
                about,
                Section.of(
                        "food.section.cold-chain",
                        new Section.Chart(TEMPERATURE, readings, limits),
                        new Section.Paragraph(Phrase.key("food.readings-only"))));
    }

    static List<Phrase> labelLines(Values product) {
        List<Phrase> lines = new ArrayList<>();
        if (product.has(STORAGE_MAX)) {
            Phrase highest = Phrase.value(STORAGE_MAX, product);
            lines.add(
                    product.has(STORAGE_MIN)
                            ? Phrase.key("food.label.range", Phrase.value(STORAGE_MIN, product), highest)
                            : Phrase.key("food.label.below", highest));
        }
        Stream.of(NET_QUANTITY, LICENCE).filter(product::has).forEach(field -> lines.add(Phrase.value(field, product)));
        return lines;
    }
}
