package com.jitrace.app.supply.specification;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.Hash;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A manufacturer's requirements for a part number. The records of parts refer to it by the hash of its canonical JSON (docs/spec/documents.md).
 *
 * @param characteristics at most 100, with different names
 * @param attachments documents and drawings, at most 20
 */
public record Specification(
        List<SpecificationCharacteristic> characteristics, List<SpecificationDocument> attachments) {
    public static final int CHARACTERISTICS_MAX = 100;
    public static final int ATTACHMENTS_MAX = 20;

    public Specification {
        characteristics = List.copyOf(characteristics);
        attachments = List.copyOf(attachments);
        if (characteristics.size() > CHARACTERISTICS_MAX) {
            throw new IllegalArgumentException(
                    "up to " + CHARACTERISTICS_MAX + " characteristics, not " + characteristics.size());
        }
        if (attachments.size() > ATTACHMENTS_MAX) {
            throw new IllegalArgumentException("up to " + ATTACHMENTS_MAX + " files, not " + attachments.size());
        }
        Set<String> names = new HashSet<>();
        for (SpecificationCharacteristic one : characteristics) {
            if (!names.add(one.name())) {
                throw new IllegalArgumentException("two characteristics have the name " + one.name());
            }
        }
    }

    /** By its name, which may be in another case unless two names differ only in that. */
    public Optional<SpecificationCharacteristic> characteristic(String name) {
        List<SpecificationCharacteristic> alike = characteristics.stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .toList();
        return alike.stream()
                .filter(one -> alike.size() == 1 || one.name().equals(name))
                .findFirst();
    }

    /** The measured values that deviate from the specification. */
    public SpecificationComparison compare(MeasuredValues measured) {
        return SpecificationComparison.of(this, measured);
    }

    public CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("attachments", array(attachments, SpecificationDocument::json))
                .with("characteristics", array(characteristics, SpecificationCharacteristic::json));
    }

    /** SHA-256 over the canonical JSON, 64 hex digits. */
    public String hash() {
        return Hash.over(json().canonical()).hex();
    }

    public static Specification parse(CanonicalJson json) {
        return new Specification(
                list(json, "characteristics", SpecificationCharacteristic::parse),
                list(json, "attachments", SpecificationDocument::parse));
    }

    private static <T> Json array(List<T> values, Function<T, CanonicalJson> form) {
        return new Json.Array(values.stream().<Json>map(form::apply).toList());
    }

    private static <T> List<T> list(CanonicalJson json, String field, Function<CanonicalJson, T> form) {
        return json.get(field).orElse(null) instanceof Json.Array array
                ? array.values().stream()
                        .map(value -> form.apply((CanonicalJson) value))
                        .toList()
                : List.of();
    }
}
