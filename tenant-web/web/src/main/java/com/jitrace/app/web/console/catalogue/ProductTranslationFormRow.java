package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.text.Language;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A product's words in one language, in the form. */
public final class ProductTranslationFormRow implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Language language;
    private String name;
    private String description;
    private String signs;

    ProductTranslationFormRow(Language language, ProductTexts words) {
        this.language = language;
        name = words.name();
        description = words.description();
        signs = String.join("\n", words.signs());
    }

    /** A row for each language of the console, and for each further one that has words. */
    static List<ProductTranslationFormRow> of(Map<String, ProductTexts> translations) {
        return Stream.concat(
                        Language.CONSOLE.stream(),
                        translations.keySet().stream().sorted().map(Language::new))
                .distinct()
                .map(language -> new ProductTranslationFormRow(
                        language, translations.getOrDefault(language.tag(), ProductTexts.NONE)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    ProductTexts words() {
        return new ProductTexts(name, description, signs.lines().toList());
    }

    public boolean isFilled() {
        return !words().equals(ProductTexts.NONE);
    }

    public Language getLanguage() {
        return language;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getDescription() {
        return description;
    }

    public void setDescription(@Nullable String description) {
        this.description = description == null ? "" : description;
    }

    public String getSigns() {
        return signs;
    }

    public void setSigns(@Nullable String signs) {
        this.signs = signs == null ? "" : signs;
    }
}
