package com.jitrace.app.passport.reading;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.passport.author.PassportAuthor;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportAudience;
import com.jitrace.app.passport.version.PassportDraft;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.spi.PassportField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A passport as its author edits it, with pending versions.
 *
 * @param layers with all groups; empty before the first version
 * @param declared empty when its pack is off or gone
 * @param product the attributes of its product, by {@code pack.attribute}
 */
public record EditablePassport(
        PassportAuthor author,
        PassportSubject subject,
        List<PassportVersion> layers,
        Optional<DeclaredPassport> declared,
        Map<String, String> product,
        Optional<PassportDraft> draft) {
    /** Only for the brand. */
    public Optional<Passport> passport() {
        return layers.isEmpty() || !author.isBrand()
                ? Optional.empty()
                : Optional.of(new Passport(subject, PassportAudience.BRAND, layers));
    }

    /** The values that were written for the subject itself. */
    public Map<String, String> own() {
        return values(true);
    }

    /** Those of its model and its lot. */
    public Map<String, String> inherited() {
        return values(false);
    }

    private Map<String, String> values(boolean own) {
        Map<String, String> values = PassportVersion.overlay(layers.stream()
                .filter(layer -> layer.subject().equals(subject.key()) == own)
                .toList());
        values.keySet().removeIf(field -> !author.writes(field));
        return values;
    }

    /** The subject's own values, once its draft is published. */
    public Map<String, String> drafted() {
        Map<String, String> values = own();
        draft.ifPresent(one -> values.putAll(one.values()));
        values.values().removeIf(String::isBlank);
        return values;
    }

    public boolean pending() {
        return layers.stream().anyMatch(layer -> layer.anchor().leaf().isEmpty());
    }

    public boolean archived() {
        return !layers.isEmpty() && new Passport(subject, PassportAudience.BRAND, layers).archived();
    }

    /** The required fields that have no value, as far as the author writes them. */
    public List<PassportField> missing() {
        return missingIn(PassportVersion.overlay(layers));
    }

    /** The same, once its draft is published. */
    public List<PassportField> missingInDraft() {
        return missingIn(withDraft());
    }

    /** Without a category, only the fields that every category requires count as missing. */
    public boolean hasCategory() {
        return category(withDraft()).isPresent();
    }

    private Map<String, String> withDraft() {
        if (draft.isEmpty()) {
            return PassportVersion.overlay(layers);
        }
        Map<String, String> values = inherited();
        values.putAll(drafted());
        return values;
    }

    /** That of the passport, else that of its product. */
    private Optional<String> category(Map<String, String> values) {
        return declared.flatMap(one -> one.field(one.type().category()).map(one::worded))
                .flatMap(field -> Optional.ofNullable(
                                values.get(field.attribute().id()))
                        .or(() -> Optional.ofNullable(product.get(field.name())))
                        .map(field::canonical)
                        .filter(value -> field.problems(value).isEmpty()));
    }

    private List<PassportField> missingIn(Map<String, String> values) {
        return declared.map(DeclaredPassport::type).stream()
                .flatMap(type -> {
                    Set<String> possible = category(values)
                            .map(Set::of)
                            .orElseGet(() -> type.fields().stream()
                                    .flatMap(field -> field.requiredFor().stream())
                                    .collect(Collectors.toSet()));
                    return type.fields().stream()
                            .filter(field -> field.id().equals(type.category())
                                    || (!possible.isEmpty()
                                            && field.requiredFor().containsAll(possible)));
                })
                .filter(field -> !values.containsKey(field.id()) && author.writes(field.id()))
                .toList();
    }
}
