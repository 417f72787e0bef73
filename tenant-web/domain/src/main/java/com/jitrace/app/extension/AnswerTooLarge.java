package com.jitrace.app.extension;

/** A pack has returned more than the platform takes. */
final class AnswerTooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AnswerTooLarge(String message) {
        super(message);
    }
}
