package com.jitrace.app.organisation.account;

import java.time.Duration;
import java.util.Set;

/**
 * The settings for a new API key.
 *
 * @param label 1 to 120 characters, to recognise it
 * @param scopes at least one
 * @param validFor up to 366 days
 */
public record ApiKeySettings(String label, Set<ApiKeyScope> scopes, Duration validFor) {
    public static final int DAYS_MAX = 366;
    public static final Duration VALID_MAX = Duration.ofDays(DAYS_MAX);
    private static final int LABEL_CHARACTERS_MAX = 120;

    public ApiKeySettings {
        label = label.strip();
        scopes = Set.copyOf(scopes);
        if (label.isEmpty() || label.length() > LABEL_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a key has a label of 1 to " + LABEL_CHARACTERS_MAX + " characters");
        }
        if (scopes.isEmpty() || validFor.isNegative() || validFor.isZero() || validFor.compareTo(VALID_MAX) > 0) {
            throw new IllegalArgumentException(
                    "a key has a scope and is valid for up to " + VALID_MAX.toDays() + " days");
        }
    }
}
