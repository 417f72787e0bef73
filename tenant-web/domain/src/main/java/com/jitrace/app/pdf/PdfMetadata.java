package com.jitrace.app.pdf;

import java.util.Locale;
import java.util.Set;

/**
 * The metadata of a PDF.
 *
 * @param title of the document, as plain text
 * @param createdAt milliseconds since 1970, UTC; the same value for the same content, so that repeated files have equal bytes
 * @param author the responsible organisation
 */
public record PdfMetadata(String title, Locale language, long createdAt, String author) {
    private static final Set<String> SCRIPTS =
            Set.of("Latn", "Grek", "Cyrl", "Hebr", "Arab", "Hans", "Hant", "Jpan", "Kore");

    /** Whether the fonts have this script of ISO 15924. */
    public static boolean canPrint(String script) {
        return SCRIPTS.contains(script);
    }
}
