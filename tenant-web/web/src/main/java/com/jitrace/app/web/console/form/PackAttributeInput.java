package com.jitrace.app.web.console.form;

import com.jitrace.app.extension.PackField;
import jakarta.faces.model.SelectItem;
import java.util.List;
import java.util.Locale;

/**
 * A form field for an attribute of an industry pack.
 *
 * @param name {@code pack.attribute}, as in the product data and the catalogue file
 * @param label with the unit
 * @param help one more sentence, or ""
 * @param type of the HTML input: text, date or file; "choice" for a list
 */
public record PackAttributeInput(
        String name, String label, String help, String type, List<SelectItem> choices, boolean required) {
    public static List<PackAttributeInput> of(List<PackField> fields, Locale language) {
        return fields.stream().map(field -> of(field, language)).toList();
    }

    private static PackAttributeInput of(PackField field, Locale language) {
        String input = switch (field.type()) {
            case DAY -> "date";
            case CHOICE, YES_NO -> "choice";
            case TEXT, NUMBER -> field.isFile() ? "file" : "text";
        };
        return new PackAttributeInput(
                field.name(),
                field.label(language)
                        + field.attribute()
                                .unit()
                                .map(unit -> " (" + unit.symbol() + ")")
                                .orElse(""),
                field.help(language).orElse(""),
                input,
                field.choices().stream()
                        .map(id -> new SelectItem(id, field.format(id, language)))
                        .toList(),
                field.attribute().required());
    }
}
