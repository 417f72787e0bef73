package com.jitrace.app.web.publicpage;

import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ByteSizeFormat;
import com.jitrace.app.text.Texts;
import java.util.Comparator;
import java.util.List;

/**
 * A document or video on the page.
 *
 * @param language BCP 47, of title and content
 * @param what kind and size in the page's language: "document, PDF, 120 kB"
 * @param sha256 as registered by the brand
 */
public record PageMediaFile(String address, String title, String language, String what, String sha256) {
    static List<PageMediaFile> of(ProductData sheet, BatchRef ref, Texts text) {
        String own = text.language().tag();
        return sheet.media().stream()
                .sorted(Comparator.comparing(media -> !isIn(media, own)))
                .map(media -> new PageMediaFile(
                        media.address(ref),
                        media.title(),
                        media.language(),
                        String.join(
                                ", ",
                                text.say(media.kind().isVideo() ? "file.kind.video" : "file.kind.document"),
                                media.kind().label(),
                                ByteSizeFormat.ofBytes(media.bytes())),
                        media.sha256()))
                .toList();
    }

    /** Compares only the language, so that all forms of Chinese match. */
    private static boolean isIn(ProductMediaLink media, String tag) {
        return media.language().split("-")[0].equals(tag.split("-")[0]);
    }
}
