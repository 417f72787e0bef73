package com.jitrace.pack.wine;

import static com.jitrace.pack.wine.WineFields.EGG;
import static com.jitrace.pack.wine.WineFields.INGREDIENTS;
import static com.jitrace.pack.wine.WineFields.MILK;
import static com.jitrace.pack.wine.WineFields.SULPHITES;

import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates a list of ingredients and finds its allergens. What it does not know stays as the brand wrote it. */
final class IngredientListTranslator {
    private IngredientListTranslator() {}

    static Optional<Phrase> of(Values product) {
        return joined(entries(product).map(IngredientListTranslator::translated).toList());
    }

    /** "Contains …", from the product's own fields and from its ingredients. */
    static Optional<Phrase> allergens(Values product) {
        List<ProductAttribute> listed =
                entries(product).flatMap(entry -> allergen(entry).stream()).toList();
        return joined(Stream.of(SULPHITES, EGG, MILK)
                        .filter(allergen -> product.is(allergen, "yes") || listed.contains(allergen))
                        .map(IngredientListTranslator::name)
                        .toList())
                .map(names -> Phrase.key("wine.contains", names));
    }

    /** Joins halves, so that a long list does not nest deeply. */
    static Optional<Phrase> joined(List<Phrase> phrases) {
        if (phrases.size() < 2) {
            return phrases.stream().findFirst();
        }
        int half = phrases.size() / 2;
        return Optional.of(Phrase.key(
                "wine.list",
                joined(phrases.subList(0, half)).orElseThrow(),
                joined(phrases.subList(half, phrases.size())).orElseThrow()));
    }

    /** Commas inside brackets or numbers divide nothing. */
    private static Stream<String> entries(Values product) {
        return Stream.of(product.text(INGREDIENTS).orElse("").split("[,;，、；](?!\\d|[^(（]*[)）])"))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty());
    }

    private static Phrase translated(String entry) {
        String word = folded(entry);
        return switch (word) {
            case "GRAPES", "葡萄" -> Phrase.key("wine.ingredient.grapes");
            case "SUCROSE", "SUGAR", "蔗糖", "白砂糖" -> Phrase.key("wine.ingredient.sucrose");
            case "CONCENTRATEDGRAPEMUST" -> Phrase.key("wine.ingredient.must");
            case "TIRAGELIQUEUR" -> Phrase.key("wine.ingredient.tirage");
            case "EXPEDITIONLIQUEUR" -> Phrase.key("wine.ingredient.expedition");
            case "E202", "E242" -> Phrase.key("wine.ingredient.preservative", word);
            case "E1105" -> Phrase.key("wine.ingredient.preservative", Phrase.key("wine.list", word, name(EGG)));
            case "E300" -> Phrase.key("wine.ingredient.antioxidant", word);
            case "E270", "E296", "E330", "E334" -> Phrase.key("wine.ingredient.acidity", word);
            case "E353", "E414", "E456", "E466" -> Phrase.key("wine.ingredient.stabiliser", word);
            default ->
                allergen(entry)
                        .<Phrase>map(allergen -> allergen.equals(SULPHITES)
                                ? Phrase.key("wine.ingredient.preservative", name(allergen))
                                : name(allergen))
                        .orElse(Phrase.of(entry));
        };
    }

    private static Optional<ProductAttribute> allergen(String entry) {
        return switch (folded(entry)) {
            case "SULPHITES", "SULFITES", "E220", "E224", "E228", "二氧化硫" -> Optional.of(SULPHITES);
            case "EGG", "E1105" -> Optional.of(EGG);
            case "MILK" -> Optional.of(MILK);
            default -> Optional.empty();
        };
    }

    private static Phrase name(ProductAttribute allergen) {
        return Phrase.key("wine.allergen." + allergen.id());
    }

    private static String folded(String entry) {
        return entry.toUpperCase(Locale.ROOT).replaceAll("[ .-]", "");
    }
}
