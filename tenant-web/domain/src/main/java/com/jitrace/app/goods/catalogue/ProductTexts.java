package com.jitrace.app.goods.catalogue;

import com.jitrace.chain.entry.CanonicalJson;
import java.util.List;

/** A product's words in one language. Where one is empty, readers of that language get the product's first words. */
public record ProductTexts(String name, String description, List<String> signs) {
    public static final ProductTexts NONE = new ProductTexts("", "", List.of());

    public ProductTexts {
        name = name.strip();
        description = description.strip();
        signs = signs.stream()
                .map(String::strip)
                .filter(sign -> !sign.isEmpty())
                .toList();
    }

    boolean fitsTheLimits() {
        return name.length() <= ProductData.NAME_CHARACTERS_MAX
                && description.length() <= ProductData.DESCRIPTION_CHARACTERS_MAX
                && signs.size() <= ProductData.SIGNS_MAX
                && signs.stream().allMatch(sign -> sign.length() <= ProductData.SIGN_CHARACTERS_MAX);
    }

    ProductTexts or(ProductTexts first) {
        return new ProductTexts(
                name.isEmpty() ? first.name : name,
                description.isEmpty() ? first.description : description,
                signs.isEmpty() ? first.signs : signs);
    }

    CanonicalJson json(String language) {
        return CanonicalJson.EMPTY
                .with("description", description)
                .with("language", language)
                .with("name", name)
                .with("signs", signs);
    }

    static ProductTexts parse(CanonicalJson json) {
        return new ProductTexts(json.text("name"), json.text("description"), json.texts("signs"));
    }
}
