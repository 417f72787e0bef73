package com.jitrace.app.pdf;

/** The document could not be drawn within the time limit, because the machine is busy. */
public final class PdfTimeoutException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PdfTimeoutException(String message) {
        super(message);
    }
}
