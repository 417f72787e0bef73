package com.jitrace.app.goods.catalogue;

import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.regex.Pattern;

/**
 * A document or video of a product, as the product data name it.
 *
 * @param sha256 of its bytes, 64 hex digits
 * @param mediaType one of {@link MediaKind}
 * @param bytes its length
 * @param title up to 120 characters
 * @param language of title and content: IETF BCP 47, like "en" or "zh-CN"
 */
public record ProductMediaLink(String sha256, String mediaType, long bytes, String title, String language) {
    public static final int TITLE_CHARACTERS_MAX = 120;
    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

    public ProductMediaLink {
        if (!SHA256.matcher(sha256).matches()) {
            throw new IllegalArgumentException("a file is named by its SHA-256: " + sha256);
        }
        if (MediaKind.of(mediaType).isEmpty()) {
            throw new IllegalArgumentException("no media type that is taken here: " + mediaType);
        }
        if (bytes < 1) {
            throw new IllegalArgumentException("a file has at least one byte, not " + bytes);
        }
        if (title.isBlank() || title.length() > TITLE_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a file's title has 1 to " + TITLE_CHARACTERS_MAX + " characters: " + title);
        }
        if (!ProductWebLink.LANGUAGE.matcher(language).matches()) {
            throw new IllegalArgumentException("a file's language is a code like en or zh-CN: " + language);
        }
    }

    public MediaKind kind() {
        return MediaKind.of(mediaType).orElseThrow();
    }

    /** Its public path, below the reference of a batch. */
    public String address(BatchRef batchReference) {
        return "/media/" + batchReference + "/" + sha256 + "." + kind().ending();
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("bytes", bytes)
                .with("language", language)
                .with("mediaType", mediaType)
                .with("sha256", sha256)
                .with("title", title);
    }

    static ProductMediaLink parse(CanonicalJson json) {
        return new ProductMediaLink(
                json.text("sha256"),
                json.text("mediaType"),
                json.whole("bytes"),
                json.text("title"),
                json.text("language"));
    }
}
