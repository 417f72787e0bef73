package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.ALCOHOL;
import static com.jitrace.pack.wine.WineFields.APPELLATION;
import static com.jitrace.pack.wine.WineFields.AROMA;
import static com.jitrace.pack.wine.WineFields.BOTTLED_ON;
import static com.jitrace.pack.wine.WineFields.BOTTLER;
import static com.jitrace.pack.wine.WineFields.DRINK_UNTIL;
import static com.jitrace.pack.wine.WineFields.GRAPES;
import static com.jitrace.pack.wine.WineFields.KIND;
import static com.jitrace.pack.wine.WineFields.LICENCE;
import static com.jitrace.pack.wine.WineFields.OPEN;
import static com.jitrace.pack.wine.WineFields.PROCESS;
import static com.jitrace.pack.wine.WineFields.STANDARD;
import static com.jitrace.pack.wine.WineFields.SULPHITES;
import static com.jitrace.pack.wine.WineFields.VESSEL;
import static com.jitrace.pack.wine.WineFields.VINTAGE;
import static com.jitrace.pack.wine.WineFields.VOLUME;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a consumer reads about a bottle. */
final class WineDisplay {
    private WineDisplay() {}

    static List<Finding> reasons(ItemContext item) {
        List<Finding> found = new ArrayList<>();
        item.steps(OPEN.id()).stream()
                .findFirst()
                .ifPresent(step ->
                        found.add(Finding.warn("wine.verdict.opened", LocalDate.ofInstant(step.at(), ZoneOffset.UTC))));
        WineRules.heat(item, item.steps()).ifPresent(found::add);
        if (item.status() == ItemContext.Status.SOLD) {
            item.last(Act.SELL.id())
                    .flatMap(sale -> WineRules.otherMarket(sale, item))
                    .ifPresent(found::add);
        }
        item.product()
                .values()
                .number(DRINK_UNTIL)
                .filter(year -> year.intValue() < item.today().getYear())
                .ifPresent(year -> found.add(Finding.note("wine.verdict.past-window", year)));
        return found;
    }

    static List<Section> sections(ItemContext item) {
        Values product = item.product().values();
        Section bottle = Section.of(
                "wine.section.bottle",
                Section.Rows.of(
                        product, List.of(KIND, ALCOHOL, VOLUME, VINTAGE, APPELLATION, GRAPES, BOTTLED_ON, SULPHITES)));
        Section making = Section.of(
                "wine.section.making",
                Section.Rows.of(product, List.of(AROMA, PROCESS, STANDARD, LICENCE, BOTTLER, DRINK_UNTIL)),
                Section.Rows.of(item.lotValues(), List.of(VESSEL)));
        return Stream.concat(Stream.of(bottle, making), EuDeclaration.sections(product).stream())
                .toList();
    }

    static List<Phrase> labelLines(Values product) {
        List<Phrase> lines = new ArrayList<>();
        if (WineRules.isBaijiu(product)) {
            lines.add(Phrase.key("wine.label.health"));
        } else {
            EuDeclaration.energy(product).ifPresent(energy -> lines.add(Phrase.key("wine.label.energy", energy)));
        }
        IngredientListTranslator.allergens(product).ifPresent(lines::add);
        if (product.has(ALCOHOL) && product.has(VOLUME)) {
            lines.add(Phrase.key("wine.label.strength", Phrase.value(ALCOHOL, product), Phrase.value(VOLUME, product)));
        }
        return lines;
    }
}
