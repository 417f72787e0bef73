package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.web.rest.RestResponses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "ProductAnswer")
public record ProductResponse(
        String id,
        String gtin,
        Optional<String> sku,
        Optional<String> unit,

        @Schema(description = "The hash of these data, as the chain has it")
        String sheetHash,

        String name,
        String description,
        @Schema(description = "By pack.attribute") Map<String, String> attributes,
        @Schema(description = "The SHA-256 of each") List<String> pictures,

        @Schema(description = "What a consumer can inspect on the item")
        List<String> signs,

        List<ProductVendor> vendors,
        List<ProductLink> links,
        List<ProductMedia> media,
        Optional<List<ProductTranslation>> translations) {
    public record ProductVendor(String name, String region, String city, String link) {}

    public record ProductMedia(String sha256, String mediaType, long bytes, String title, String language) {}

    public record ProductTranslation(String language, String name, String description, List<String> signs) {}

    static ProductResponse of(Product product) {
        ProductData sheet = product.sheet();
        return new ProductResponse(
                product.id().value(),
                product.gtin(),
                Optional.of(product.sku()).filter(sku -> !sku.isEmpty()),
                Optional.of(product.unit()).filter(unit -> !unit.isEmpty()),
                product.sheetHash(),
                sheet.name(),
                sheet.description(),
                new TreeMap<>(sheet.attributes()),
                sheet.pictures(),
                sheet.signs(),
                sheet.vendors().stream()
                        .map(one -> new ProductVendor(one.name(), one.region(), one.city(), one.link()))
                        .toList(),
                sheet.links().stream()
                        .map(one -> new ProductLink(one.type(), one.language(), one.title(), one.address()))
                        .toList(),
                sheet.media().stream()
                        .map(one -> new ProductMedia(
                                one.sha256(), one.mediaType(), one.bytes(), one.title(), one.language()))
                        .toList(),
                RestResponses.unlessEmpty(new TreeMap<>(sheet.translations())
                        .entrySet().stream()
                                .map(one -> new ProductTranslation(
                                        one.getKey(),
                                        one.getValue().name(),
                                        one.getValue().description(),
                                        one.getValue().signs()))
                                .toList()));
    }
}
