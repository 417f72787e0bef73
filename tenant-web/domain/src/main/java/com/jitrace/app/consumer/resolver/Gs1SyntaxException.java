package com.jitrace.app.consumer.resolver;

/** A text violates a GS1 standard; the message is a sentence for the client. */
final class Gs1SyntaxException extends Exception {
    private static final long serialVersionUID = 1L;

    Gs1SyntaxException(String message) {
        super(message);
    }
}
