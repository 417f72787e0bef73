package com.jitrace.app.web.rest;

import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldType;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Unit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "FieldAnswer", description = "A field of an industry pack; each value is sent as text")
public record IndustryPackFieldResponse(
        @Schema(description = "pack.attribute") String name,
        String label,
        PackFieldType type,
        boolean required,
        Optional<String> unit,
        Optional<String> help,
        List<FieldChoice> choices,

        @Schema(description = "Present if its value is the SHA-256 from POST /partfiles")
        Optional<Boolean> file) {
    public record FieldChoice(String value, String label) {}

    public static List<IndustryPackFieldResponse> of(List<PackField> fields, Language language) {
        return fields.stream().map(field -> of(field, language.locale())).toList();
    }

    private static IndustryPackFieldResponse of(PackField field, Locale language) {
        return new IndustryPackFieldResponse(
                field.name(),
                field.label(language),
                field.type(),
                field.attribute().required(),
                field.attribute().unit().map(Unit::symbol),
                field.help(language),
                field.choices().stream()
                        .map(choice -> new FieldChoice(choice, field.format(choice, language)))
                        .toList(),
                Optional.of(field.isFile()).filter(isFile -> isFile));
    }
}
