package com.jitrace.app.supply.attachment;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;

/**
 * A file on items, a lot or a heat (docs/spec/documents.md).
 *
 * @param file its SHA-256
 * @param name of the file, or ""
 * @param author the party that attached it
 * @param leafIndex of its note; 0 while that is pending
 * @param withdrawnAt 0 while it counts
 */
public record FileAttachment(
        String kind,
        String file,
        String name,
        AttachmentSubject subject,
        String author,
        long addedAt,
        String salt,
        String detailsSalt,
        long leafIndex,
        long withdrawnAt) {
    static final int NAME_CHARACTERS_MAX = 200;

    /** The {@code doc} of its note. */
    public String id() {
        return Hash.over(document().canonical()).hex();
    }

    /** What a consumer's proof may reveal. */
    public CanonicalJson document() {
        CanonicalJson document = CanonicalJson.EMPTY
                .with("t", "file")
                .with("kind", kind)
                .with("sha256", file)
                .with("details", Hash.over(details().canonical()).hex())
                .with("salt", salt);
        return switch (subject) {
            case AttachmentSubject.Items items -> document.with("items", items.name());
            case AttachmentSubject.ProductionLot lot -> document.with("lot", lot.id());
            case AttachmentSubject.Heat heat ->
                document.with("heat", heat.number()).with("maker", heat.maker());
        };
    }

    /** What only a dossier reveals. */
    public CanonicalJson details() {
        return CanonicalJson.EMPTY
                .with("at", addedAt)
                .with("by", author)
                .with("name", name)
                .with("salt", detailsSalt);
    }

    public boolean isPending() {
        return leafIndex == 0;
    }
}
