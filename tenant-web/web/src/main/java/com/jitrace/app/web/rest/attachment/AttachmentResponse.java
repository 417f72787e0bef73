package com.jitrace.app.web.rest.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.attachment.AttachmentRow;
import com.jitrace.app.supply.attachment.AttachmentSubject;
import com.jitrace.app.supply.attachment.FileAttachment;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "AttachmentAnswer",
        description = "A file on items, a lot or a heat, or the certificate that the records of a supplier's lot name")
public record AttachmentResponse(
        @Schema(description = "The doc of its note on the chain, if it has one")
        String id,

        String kind,
        @Schema(description = "Download it from /partfiles") String sha256,
        String name,
        @Schema(description = "Like 7F3KQ/0-11") Optional<String> items,
        @Schema(description = "Its label") Optional<String> lot,
        Optional<String> heat,

        @Schema(description = "Present for the certificate of records, which has no note")
        Optional<RecordsOfLot> records,

        @Schema(description = "The party that made the heat")
        Optional<String> supplier,

        @Schema(description = "The party that attached it") String author,
        String authorName,
        @Schema(description = "Milliseconds since 1970") long addedAt,

        @Schema(description = "The index of its note in the chain's log, once that is final")
        Optional<Long> entry,

        Optional<Long> withdrawnAt) {
    public record RecordsOfLot(
            @Schema(description = "The party that made the parts")
            String maker,

            String product,

            @Schema(description = "The maker's number, or empty")
            String lot) {}

    static AttachmentResponse of(AttachmentRow row) {
        FileAttachment one = row.attachment();
        Optional<AttachmentSubject.Heat> heat =
                one.subject() instanceof AttachmentSubject.Heat named ? Optional.of(named) : Optional.empty();
        return new AttachmentResponse(
                one.id(),
                one.kind(),
                one.file(),
                one.name(),
                one.subject() instanceof AttachmentSubject.Items items ? Optional.of(items.name()) : Optional.empty(),
                one.subject() instanceof AttachmentSubject.ProductionLot
                        ? Optional.of(row.label()).filter(label -> !label.isEmpty())
                        : Optional.empty(),
                heat.map(AttachmentSubject.Heat::number),
                one.subject() instanceof AttachmentSubject.RecordedLot lot
                        ? Optional.of(new RecordsOfLot(
                                lot.maker().value(), lot.product().value(), lot.lot()))
                        : Optional.empty(),
                heat.map(AttachmentSubject.Heat::maker).map(PartyId::value),
                one.author().value(),
                row.author(),
                one.addedAt(),
                Optional.of(one.leafIndex()).filter(index -> index > 0),
                Optional.of(one.withdrawnAt()).filter(at -> at > 0));
    }
}
