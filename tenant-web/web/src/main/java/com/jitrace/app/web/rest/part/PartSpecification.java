package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record PartSpecification(
        @Schema(description = "By which a record names this version")
        String hash,

        List<PartCharacteristic> characteristics,
        List<SpecificationAttachment> attachments) {

    @Schema(
            description =
                    "Has either nominal and unit, with the allowed differences lower and upper, or words. Decimals are texts, so that they stay exact.")
    public record PartCharacteristic(
            String name,
            boolean required,
            boolean confidential,
            Optional<String> nominal,
            @Schema(description = "UCUM") Optional<String> unit,
            Optional<String> lower,
            Optional<String> upper,
            Optional<String> words) {
        static PartCharacteristic of(SpecificationCharacteristic one) {
            return switch (one.target()) {
                case NominalValue.Number number ->
                    new PartCharacteristic(
                            one.name(),
                            one.required(),
                            one.confidential(),
                            Optional.of(number.nominal().toPlainString()),
                            Optional.of(one.unit()),
                            number.lower().map(BigDecimal::toPlainString),
                            number.upper().map(BigDecimal::toPlainString),
                            Optional.empty());
                case NominalValue.Words words ->
                    new PartCharacteristic(
                            one.name(),
                            one.required(),
                            one.confidential(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(words.expected()));
            };
        }
    }

    static PartSpecification of(Specification specification) {
        return new PartSpecification(
                specification.hash(),
                specification.characteristics().stream()
                        .map(PartCharacteristic::of)
                        .toList(),
                specification.attachments().stream()
                        .map(SpecificationAttachment::of)
                        .toList());
    }
}
