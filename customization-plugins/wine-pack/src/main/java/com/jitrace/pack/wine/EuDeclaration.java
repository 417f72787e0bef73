package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.ALCOHOL;
import static com.jitrace.pack.wine.WineFields.APPELLATION;
import static com.jitrace.pack.wine.WineFields.BOTTLER;
import static com.jitrace.pack.wine.WineFields.DECLARATION;
import static com.jitrace.pack.wine.WineFields.ENERGY_KCAL;
import static com.jitrace.pack.wine.WineFields.ENERGY_KJ;
import static com.jitrace.pack.wine.WineFields.INGREDIENTS;
import static com.jitrace.pack.wine.WineFields.KIND;
import static com.jitrace.pack.wine.WineFields.NUTRIENTS;
import static com.jitrace.pack.wine.WineFields.VINTAGE;
import static com.jitrace.pack.wine.WineFields.VOLUME;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Section;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The ingredients and the nutrition declaration that Regulation (EU) 2021/2117 asks of wine. */
final class EuDeclaration {
    private static final Set<String> EUROPEAN_UNION =
            Set.of("AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK".split(" "));
    /** Wine of this harvest may have been produced before or after 8 December 2023. */
    private static final int TRANSITION_VINTAGE = 2023;

    private EuDeclaration() {}

    /** Stops a sale only when the wine certainly needs the declaration; the brand gets a warning at the release. */
    static Optional<Finding> check(ProcessStep step, Values product) {
        if (!step.is(Act.RELEASE) && !step.is(Act.SELL)) {
            return Optional.empty();
        }
        int vintage = product.number(VINTAGE).map(BigDecimal::intValue).orElse(TRANSITION_VINTAGE);
        boolean needed =
                product.has(DECLARATION) ? product.is(DECLARATION, "electronic") : vintage >= TRANSITION_VINTAGE;
        if (!needed || product.is(KIND, "spirit") || !EUROPEAN_UNION.contains(step.country())) {
            return Optional.empty();
        }
        boolean certain = product.has(DECLARATION) || vintage > TRANSITION_VINTAGE;
        Finding.Severity severity = certain && step.is(Act.SELL) ? Finding.Severity.STOP : Finding.Severity.WARN;
        List<Phrase> missing = Stream.concat(Stream.of(INGREDIENTS, ENERGY_KJ, ENERGY_KCAL), NUTRIENTS.stream())
                .filter(field -> !product.has(field))
                .<Phrase>map(field -> Phrase.key(field.labelKey()))
                .toList();
        return IngredientListTranslator.joined(missing)
                .map(names -> new Finding(severity, Phrase.key("wine.no-declaration", names)));
    }

    /** Empty for a product with neither ingredients nor energy. */
    static List<Section> sections(Values product) {
        if (!product.has(INGREDIENTS) && energy(product).isEmpty()) {
            return List.of();
        }
        List<Section.Block> ingredients = Stream.concat(
                        IngredientListTranslator.of(product).stream(),
                        IngredientListTranslator.allergens(product).stream())
                .<Section.Block>map(Section.Paragraph::new)
                .toList();
        List<Section.Row> nutrition = new ArrayList<>();
        energy(product).ifPresent(energy -> nutrition.add(new Section.Row(Phrase.key("wine.energy"), energy)));
        nutrition.addAll(Section.Rows.of(product, NUTRIENTS).rows());
        return List.of(
                new Section(INGREDIENTS.labelKey(), ingredients),
                Section.of("wine.nutrition", new Section.Rows(nutrition)));
    }

    static List<Section> electronicLabel(Values product) {
        List<Section> sections = new ArrayList<>(sections(product));
        if (!sections.isEmpty()) {
            sections.add(Section.of(
                    "wine.section.bottle",
                    Section.Rows.of(product, List.of(KIND, ALCOHOL, VOLUME, VINTAGE, APPELLATION, BOTTLER))));
        }
        return sections;
    }

    static Optional<Phrase> energy(Values product) {
        return product.has(ENERGY_KJ) && product.has(ENERGY_KCAL)
                ? Optional.of(Phrase.key(
                        "wine.energy.both", Phrase.value(ENERGY_KJ, product), Phrase.value(ENERGY_KCAL, product)))
                : Optional.empty();
    }
}
