package com.jitrace.app.web.console.label;

import java.util.Optional;

/** Reads the whole numbers of forms. */
final class FormNumberParser {
    private FormNumberParser() {}

    /** Empty for an empty field; -1, which each use case refuses, for what is no number. */
    static Optional<Integer> of(String typed) {
        return typed.isEmpty()
                ? Optional.empty()
                : Optional.of(typed.matches("[0-9]{1,9}") ? Integer.parseInt(typed) : -1);
    }

    /** The same for an item's number, counted from 0 afterwards. */
    static Optional<Integer> index(String typed) {
        return of(typed).map(number -> number - 1);
    }
}
