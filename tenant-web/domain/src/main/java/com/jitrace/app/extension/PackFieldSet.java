package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The fields that one pack adds to one form. Outside the pack their values are named {@code pack.attribute}.
 *
 * @param step as in {@link PackField}
 */
public record PackFieldSet(PackDescription pack, List<ProductAttribute> attributes, String step) {
    public PackFieldSet(PackDescription pack, List<ProductAttribute> attributes) {
        this(pack, attributes, "");
    }

    public List<PackField> fields() {
        return attributes.stream()
                .map(attribute -> new PackField(pack, attribute, step))
                .toList();
    }

    /** The pack's share of stored values. A value that an earlier version of the pack took and this one would not is left out. */
    public Values values(Map<String, String> named) {
        Map<String, String> own = new HashMap<>();
        for (ProductAttribute attribute : attributes) {
            String value = named.getOrDefault(pack.qualified(attribute.id()), "");
            if (!value.isEmpty()
                    && new PackField(pack, attribute, step).check(value).isEmpty()) {
                own.put(attribute.id(), value);
            }
        }
        return new Values(own);
    }

    /** The problems of each field's value, and of names in the pack that are no field here. */
    public List<Problem> problems(Map<String, String> named) {
        List<PackField> fields = fields();
        return Stream.concat(
                        named.keySet().stream()
                                .filter(name -> pack.owns(name)
                                        && fields.stream()
                                                .noneMatch(field -> field.name().equals(name)))
                                .sorted()
                                .map(name -> Problem.of(name, Problem.UNKNOWN_ATTRIBUTE)),
                        fields.stream().flatMap(field -> field.problems(named.getOrDefault(field.name(), "")).stream()))
                .toList();
    }

    /** The pack's share of typed values, each as its canonical text; without the empty ones. */
    public Map<String, String> canonical(Map<String, String> typed) {
        Map<String, String> named = new TreeMap<>(typed);
        named.entrySet()
                .removeIf(one -> !pack.owns(one.getKey()) || one.getValue().isBlank());
        fields().forEach(field -> named.computeIfPresent(field.name(), (name, value) -> field.canonical(value)));
        named.values().removeIf(String::isEmpty);
        return named;
    }

    /** The {@linkplain #problems problems} in words, by the name of their field. */
    public Map<String, BilingualText> faults(Map<String, String> named) {
        Map<String, BilingualText> faults = new LinkedHashMap<>();
        for (Problem problem : problems(named)) {
            String name = problem.attributeId();
            faults.put(
                    name,
                    fields().stream()
                            .filter(field -> field.name().equals(name))
                            .findFirst()
                            .map(field -> field.fault(problem))
                            .orElseGet(() -> BilingualText.of("packs.unknown-field", name)));
        }
        fields().forEach(field ->
                field.unreadable(named.getOrDefault(field.name(), "")).ifPresent(why -> faults.put(field.name(), why)));
        return faults;
    }

    public boolean hasAny(Map<String, String> named) {
        return named.entrySet().stream()
                .anyMatch(one -> pack.owns(one.getKey()) && !one.getValue().isEmpty());
    }
}
