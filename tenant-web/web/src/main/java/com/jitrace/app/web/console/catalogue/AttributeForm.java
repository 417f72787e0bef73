package com.jitrace.app.web.console.catalogue;

import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import jakarta.faces.model.SelectItem;
import java.util.List;

/**
 * A form field for an attribute of an industry pack.
 *
 * @param name {@code pack.attribute}, as in the product data and the catalogue file
 * @param label with the unit
 * @param help one more sentence, or ""
 * @param type of the HTML input: text, number or date; "choice" for a list
 */
public record AttributeForm(
        String name, String label, String help, String type, List<SelectItem> choices, boolean required) {
    static AttributeForm of(IndustryPack pack, ProductAttribute attribute, PackTexts texts) {
        String unit =
                attribute.unit().map(measure -> " (" + measure.symbol() + ")").orElse("");
        return new AttributeForm(
                pack.id() + "." + attribute.id(),
                texts.label(attribute) + unit,
                texts.help(attribute).orElse(""),
                input(attribute.type()),
                choices(attribute, texts),
                attribute.required());
    }

    private static String input(ValueType type) {
        if (type instanceof ValueType.Day) {
            return "date";
        }
        boolean listed = type instanceof ValueType.Choice || type instanceof ValueType.YesNo;
        return listed ? "choice" : "text";
    }

    private static List<SelectItem> choices(ProductAttribute attribute, PackTexts texts) {
        List<String> ids = attribute.type() instanceof ValueType.Choice choice
                ? choice.ids()
                : attribute.type() instanceof ValueType.YesNo ? List.of("yes", "no") : List.of();
        return ids.stream()
                .map(id -> new SelectItem(id, texts.choice(attribute, id)))
                .toList();
    }
}
