package com.jitrace.app.consumer.report;

/**
 * The verdict that a consumer saw when reporting a problem. It never changes, whatever happens to the item later.
 *
 * @param language BCP 47, in which the consumer read it
 * @param words the verdict's texts in every language, as JSON
 * @param bundle the verdict with its proof for an independent check, as JSON in UTF-8; empty when it exceeded the limit
 */
public record ReportedVerdict(String language, String words, byte[] bundle) {
    public static final int WORDS_CHARACTERS_MAX = 60_000;
    public static final int BUNDLE_BYTES_MAX = 2 << 20;

    public ReportedVerdict {
        if (words.length() > WORDS_CHARACTERS_MAX) {
            throw new IllegalArgumentException("an answer of " + words.length() + " characters");
        }
        bundle = bundle.length > BUNDLE_BYTES_MAX ? new byte[0] : bundle.clone();
    }

    @Override
    public byte[] bundle() {
        return bundle.clone();
    }
}
