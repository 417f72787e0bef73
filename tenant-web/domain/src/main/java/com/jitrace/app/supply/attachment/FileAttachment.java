package com.jitrace.app.supply.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;

/**
 * A file on items, a lot or a heat (docs/spec/documents.md), or the certificate that records name.
 *
 * @param file its SHA-256
 * @param name of the file, or ""
 * @param author the party that attached it
 * @param leafIndex of its note; 0 while that is pending, and {@link #NO_NOTE} for the certificate of records
 * @param withdrawnAt 0 while it counts
 */
public record FileAttachment(
        String kind,
        String file,
        String name,
        AttachmentSubject subject,
        PartyId author,
        long addedAt,
        String salt,
        String detailsSalt,
        long leafIndex,
        long withdrawnAt) {
    static final int NAME_CHARACTERS_MAX = 200;

    /** Records commit to their certificate themselves. */
    static final long NO_NOTE = -1;

    /** The certificate that a record names; it is the same for all records of its lot that name this file. */
    static FileAttachment ofRecord(StoredPartRecord record) {
        return new FileAttachment(
                AttachmentKinds.CERTIFICATE,
                record.certificate(),
                "",
                AttachmentSubject.RecordedLot.of(record),
                record.authorParty(),
                record.writtenAt(),
                "",
                "",
                NO_NOTE,
                0);
    }

    /** The {@code doc} of its note, if it has one. */
    public String id() {
        return Hash.over(
                        subject instanceof AttachmentSubject.RecordedLot lot
                                ? (file + lot.maker() + lot.product() + lot.lot()).getBytes(StandardCharsets.UTF_8)
                                : document().canonical())
                .hex();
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
                document.with("heat", heat.number()).with("maker", heat.maker().value());
            case AttachmentSubject.RecordedLot lot ->
                throw new IllegalStateException("the certificate of records has no note: " + lot);
        };
    }

    /** What only a dossier reveals. */
    public CanonicalJson details() {
        return CanonicalJson.EMPTY
                .with("at", addedAt)
                .with("by", author.value())
                .with("name", name)
                .with("salt", detailsSalt);
    }

    public boolean isPending() {
        return leafIndex == 0;
    }
}
