package com.jitrace.app.extension;

/** A pack has returned more than the platform takes. */
final class PackAnswerTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PackAnswerTooLargeException(String message) {
        super(message);
    }
}
