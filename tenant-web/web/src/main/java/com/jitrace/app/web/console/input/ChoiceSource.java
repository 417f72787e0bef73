package com.jitrace.app.web.console.input;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Choices that are too many to go through, for the attribute {@code source} of {@code j:choice}. */
@FunctionalInterface
public interface ChoiceSource {
    /** The labels of the first choices that a typed text finds, by their ids and in their order. An id finds its choice. */
    Map<String, String> find(String typed, int countMax);

    static <T> Map<String, String> labels(Stream<T> found, Function<T, String> id, Function<T, String> label) {
        return found.collect(Collectors.toMap(id, label, (first, again) -> first, LinkedHashMap::new));
    }
}
