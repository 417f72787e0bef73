package com.jitrace.app.json;

import jakarta.json.JsonException;

/** A text from outside is no JSON, or passes a limit of {@link JsonInput}. The message is one sentence for the sender and quotes nothing of the text. */
public final class UnreadableJsonException extends JsonException {
    private static final long serialVersionUID = 1L;

    UnreadableJsonException(String message) {
        super(message);
    }
}
