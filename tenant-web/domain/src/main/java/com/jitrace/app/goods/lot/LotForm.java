package com.jitrace.app.goods.lot;

import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.DayParser;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The days and attributes of a lot as they were typed.
 *
 * @param product its GTIN or its id
 * @param values by field or {@code pack.attribute}; "" removes a value, and one that is left out stays as it is
 */
public record LotForm(String product, String lot, Map<String, String> values) {
    public static final String MADE = "made";
    public static final String EXPIRES = "expires";
    public static final String BEST_BEFORE = "bestbefore";

    /** The lot's attributes with those of this form. A pack's required ones are asked for as soon as the lot has any of its values. */
    Map<String, String> attributesOver(
            Map<String, String> known, List<PackFieldSet> sets, Consumer<FieldFault> faults) {
        Map<String, String> next = new HashMap<>(known);
        Map<String, String> unknown = new TreeMap<>(values);
        unknown.keySet().removeAll(Set.of(MADE, EXPIRES, BEST_BEFORE));
        for (PackFieldSet set : sets) {
            Set<String> names = set.fields().stream().map(PackField::name).collect(Collectors.toSet());
            if (unknown.keySet().removeAll(names)) {
                Map<String, String> own = set.canonical(names.stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> values.getOrDefault(name, known.getOrDefault(name, "")))));
                if (!own.isEmpty()) {
                    set.faults(own)
                            .forEach((name, words) ->
                                    faults.accept(new FieldFault(0, name, LocalisableMessage.ofPack(words))));
                }
                next.keySet().removeAll(names);
                next.putAll(own);
            }
        }
        unknown.entrySet().stream()
                .filter(one -> !one.getValue().equals(known.getOrDefault(one.getKey(), "")))
                .forEach(one -> faults.accept(FieldFault.of(one.getKey(), "packs.unknown-field", one.getKey())));
        return next;
    }

    /** The lot's days with those of this form; what cannot be read goes to {@code faults}. */
    public LotDates over(LotDates known, Consumer<FieldFault> faults) {
        LotDates next = new LotDates(
                day(MADE, known.made(), faults),
                day(EXPIRES, known.expires(), faults),
                day(BEST_BEFORE, known.bestBefore(), faults));
        if (next.made().isPresent()
                && Stream.of(next.expires(), next.bestBefore())
                        .flatMap(Optional::stream)
                        .anyMatch(next.made().get()::isAfter)) {
            faults.accept(FieldFault.of(MADE, "lots.order"));
        }
        return next;
    }

    private Optional<LocalDate> day(String field, Optional<LocalDate> known, Consumer<FieldFault> faults) {
        String typed = values.get(field);
        if (typed == null || typed.isBlank()) {
            return typed == null ? known : Optional.empty();
        }
        List<LocalDate> meanings = meanings(field, SpellingNormaliser.plain(typed));
        if (meanings.size() != 1) {
            faults.accept(FieldFault.of(field, meanings.isEmpty() ? "lots.day-bad" : "lots.day-unclear", typed));
            return known;
        }
        return Optional.of(meanings.getFirst());
    }

    private static List<LocalDate> meanings(String field, String typed) {
        return DayParser.meanings(typed).stream()
                .map(day -> field.equals(MADE) ? day.first() : day.last())
                .toList();
    }
}
