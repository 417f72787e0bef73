package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        description =
                "A product's data. A field that is left out keeps its value; an empty text, list or object empties it.")
@AcceptsFieldsOf(ProductResponse.class)
public record ProductRequest(
        String gtin,

        @Schema(description = "Your own number for it; consumers do not see it")
        Optional<String> sku,

        @Schema(description = "The Chinese measure word in which staff read numbers of its items, like 瓶")
        Optional<String> unit,

        @Schema(description = "Required for a new product") Optional<String> name,
        Optional<String> description,
        @Schema(description = "By pack.attribute") Optional<Map<String, String>> attributes,

        @Schema(description = "The SHA-256 of each, from /pictures")
        Optional<List<String>> pictures,

        @Schema(description = "What a consumer can inspect on the item")
        Optional<List<String>> signs,

        Optional<List<VendorRequest>> vendors,
        Optional<List<ProductLink>> links,
        Optional<List<MediaRequest>> media,

        @Schema(description = "Languages that are not named keep their words; one without words is removed")
        Optional<List<TranslationRequest>> translations,

        @Schema(description = "Not used, so that an answer can be sent back")
        Optional<JsonValue> id,

        @Schema(description = "Not used, so that an answer can be sent back")
        Optional<JsonValue> sheetHash) {
    public record VendorRequest(
            String name,

            @Schema(description = "ISO 3166-2; for a nationwide online shop its country, like CN")
            String region,

            Optional<String> city,
            Optional<String> link) {}

    public record MediaRequest(
            @Schema(description = "From /media") String sha256, String title, String language) {}

    public record TranslationRequest(
            @Schema(description = "A tag like fr, pt-BR or zh-CN")
            String language,

            Optional<String> name,
            Optional<String> description,
            Optional<List<String>> signs) {}

    /**
     * Lays the request over the product's present data.
     *
     * @param nulls the fields that were sent as null, which empties a description
     */
    ProductForm over(Optional<ProductData> present, Set<String> nulls) {
        return new ProductForm(
                gtin,
                RequestValidation.text(name.or(() -> present.map(ProductData::name)), "name"),
                description
                        .or(() -> present.map(ProductData::description).filter(kept -> !nulls.contains("description")))
                        .orElse(""),
                new TreeMap<>(attributes
                        .or(() -> present.map(ProductData::attributes))
                        .orElse(Map.of())),
                pictures.or(() -> present.map(ProductData::pictures)).orElse(List.of()),
                signs.or(() -> present.map(ProductData::signs)).orElse(List.of()),
                rows(
                        vendors,
                        one -> new ProductForm.Vendor(
                                one.name(),
                                one.region(),
                                one.city().orElse(""),
                                one.link().orElse("")),
                        present.map(ProductData::vendors),
                        one -> new ProductForm.Vendor(one.name(), one.region(), one.city(), one.link())),
                rows(
                        links,
                        one -> new ProductForm.Link(one.type(), one.language(), one.title(), one.address()),
                        present.map(ProductData::links),
                        one -> new ProductForm.Link(one.type(), one.language(), one.title(), one.address())),
                rows(
                        media,
                        one -> new ProductForm.Media(one.sha256(), one.title(), one.language()),
                        present.map(ProductData::media),
                        one -> new ProductForm.Media(one.sha256(), one.title(), one.language())));
    }

    /** By the language's tag. */
    Map<String, ProductTexts> translationsByLanguage() {
        Map<String, ProductTexts> all = new HashMap<>();
        for (TranslationRequest one : translations.orElse(List.of())) {
            all.put(
                    RequestValidation.languageTag(one.language()),
                    new ProductTexts(
                            one.name().orElse(""),
                            one.description().orElse(""),
                            one.signs().orElse(List.of())));
        }
        return all;
    }

    private static <S, P, R> List<R> rows(
            Optional<List<S>> sent, Function<S, R> ofSent, Optional<List<P>> present, Function<P, R> ofPresent) {
        return sent.map(rows -> rows.stream().map(ofSent).toList())
                .orElseGet(
                        () -> present.orElse(List.of()).stream().map(ofPresent).toList());
    }
}
