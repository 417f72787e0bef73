package com.jitrace.app.organisation.credential;

/**
 * A text that opens something, such as a hidden code or a link. It is no record, has no getter and cannot be serialised, so logs, events, sessions
 * and SQL cannot take its value. A REST answer that has one is not stored for a repeated request.
 */
public final class SecretText {
    private final String value;

    public SecretText(String value) {
        this.value = value;
    }

    /** Call it only where the value is handed to its reader. */
    public String reveal() {
        return value;
    }

    @Override
    public String toString() {
        return "(secret)";
    }
}
