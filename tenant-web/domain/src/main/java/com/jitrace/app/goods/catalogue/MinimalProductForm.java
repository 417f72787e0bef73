package com.jitrace.app.goods.catalogue;

import java.util.List;
import java.util.Map;

/** The least that describes a product, as it was typed. */
public record MinimalProductForm(String gtin, String name, String description) {
    public static MinimalProductForm of(String gtin, ProductData sheet) {
        return new MinimalProductForm(gtin, sheet.name(), sheet.description());
    }

    public ProductForm form(List<String> pictures) {
        return new ProductForm(gtin, name, description, Map.of(), pictures, List.of(), List.of());
    }

    /** Call it only for words without faults. */
    public ProductData sheet() {
        return form(List.of()).sheet(Map.of(), Map.of());
    }
}
