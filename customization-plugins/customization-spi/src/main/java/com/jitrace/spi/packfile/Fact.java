package com.jitrace.spi.packfile;

import com.jitrace.spi.ItemContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that a rule can ask about.
 *
 * @param step of the scope {@code LAST}, else ""
 * @param key the id of a field or file kind, or the name of what the platform knows; "" for whether the step was done
 * @param field empty for what the platform knows
 */
public record Fact(Scope scope, String step, String key, FactType type, Optional<FieldDefinition> field) {
    /** The first part of its name. */
    public enum Scope {
        PRODUCT,
        LOT,
        SETTING,
        ITEM,
        FILE,
        /** The step that is being recorded. */
        STEP,
        /** The newest step of a name, unless one of its {@code endedBy} has followed. */
        LAST
    }

    /** Like {@code last.test.passed}. */
    public String name() {
        return Stream.of(scope.name().toLowerCase(Locale.ROOT), step, key)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("."));
    }

    /** Empty unless its values are a list. */
    public List<String> choices() {
        if (type == FactType.YES_NO) {
            return List.of("yes", "no");
        } else if (type == FactType.CHOICE && field.isEmpty()) {
            return Stream.of(ItemContext.Status.values()).map(Fact::written).toList();
        }
        return field.map(FieldDefinition::choices).orElse(List.of());
    }

    static String written(ItemContext.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
