package com.jitrace.app.web.rest.part;

import com.jitrace.app.measurement.UnitSpellings;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.web.rest.RequestValidation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record SpecificationRequest(
        @Schema(
                enumeration = {"PIECE", "LOT", "NONE"},
                description = "Whether each piece has a record, each lot, or pieces are only counted")
        String tracing,

        Optional<List<CharacteristicRequest>> characteristics,
        Optional<List<SpecificationAttachment>> attachments) {

    @Schema(
            description =
                    "A property to be measured: a number with its limits, or words. Decimals are texts, so that they stay exact.")
    public record CharacteristicRequest(
            @Schema(description = "Up to 80 characters, unique in the specification")
            String name,

            @Schema(description = "UCUM, like mm") Optional<String> unit,
            @Schema(description = "A decimal like 10.05") Optional<String> nominal,

            @Schema(description = "With nominal: the smallest allowed difference from it, like -0.05")
            Optional<String> lower,

            @Schema(description = "With nominal: the largest allowed difference from it")
            Optional<String> upper,

            @Schema(description = "Without nominal: the expected text")
            Optional<String> words,

            @Schema(description = "Whether a record without it deviates; true if left out")
            Optional<Boolean> required,

            @Schema(description = "Whether its value is sealed for third parties; false if left out")
            Optional<Boolean> confidential) {

        private SpecificationCharacteristic characteristic() {
            NominalValue target = nominal.isPresent()
                    ? new NominalValue.Number(
                            decimal(nominal.get()),
                            lower.map(SpecificationRequest::decimal),
                            upper.map(SpecificationRequest::decimal))
                    : new NominalValue.Words(words.orElse(""));
            return new SpecificationCharacteristic(
                    name,
                    UnitSpellings.stored(unit.orElse("")),
                    target,
                    required.orElse(true),
                    confidential.orElse(false));
        }
    }

    TracingMode chosenTracing() {
        return TracingMode.named(tracing)
                .orElseThrow(() -> RequestValidation.refuse("TRACING", "\"tracing\" is PIECE, LOT or NONE."));
    }

    Specification specification() {
        try {
            return new Specification(
                    characteristics.orElse(List.of()).stream()
                            .map(CharacteristicRequest::characteristic)
                            .toList(),
                    attachments.orElse(List.of()).stream()
                            .map(SpecificationAttachment::document)
                            .toList());
        } catch (IllegalArgumentException misformed) {
            throw RequestValidation.refuse("SPECIFICATION", String.valueOf(misformed.getMessage()));
        }
    }

    private static BigDecimal decimal(String text) {
        return NominalValue.Number.decimal(text.replaceFirst("^\\+(?=[0-9])", ""))
                .orElseThrow(() -> RequestValidation.refuse(
                        "DECIMAL", "A decimal is written like -0.05, with up to 15 digits on each side: " + text));
    }
}
