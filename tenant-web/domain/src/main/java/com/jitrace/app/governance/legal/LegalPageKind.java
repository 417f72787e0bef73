package com.jitrace.app.governance.legal;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The pages that the operators can publish, in the order of their links. */
public enum LegalPageKind {
    TERMS,
    PRIVACY,
    IMPRINT,
    CONTACT,
    /** Who runs each validator, with a contact. */
    VALIDATORS;

    /** As in addresses, like "terms". */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<LegalPageKind> withId(String id) {
        return Stream.of(values()).filter(kind -> kind.id().equals(id)).findFirst();
    }
}
