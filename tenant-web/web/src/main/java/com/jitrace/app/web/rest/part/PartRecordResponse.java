package com.jitrace.app.web.rest.part;

import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.PartRecordViewService;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.specification.SpecificationComparison;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "PartRecordAnswer", description = "The measured values of a part or lot")
public record PartRecordResponse(
        @Schema(description = "The item's name, or the items of the lot")
        String subject,

        String product,

        @Schema(description = "The party that wrote it, or the supplier for which it was entered")
        String party,

        @Schema(description = "Present if the manufacturer has signed it for its supplier")
        Optional<PartRecordOrigin> entered,

        String serial,
        String lot,

        @Schema(description = "The SHA-256 of the certificate of conformity, or empty")
        String certificate,

        @Schema(description = "The hash of the specification that the part was made by")
        String specification,

        List<PartRecordValue> values,

        @Schema(description = "Confidential values that this organisation may not read")
        List<SealedPartValue> sealed,

        @Schema(description = "As the chain has it") String commitment,
        @Schema(description = "Of the commitment, in hex") String salt,

        @Schema(description = "The canonical JSON that the commitment is made of (docs/spec/documents.md)")
        String content,

        @Schema(description = "Whether this organisation wrote it")
        boolean own,

        @Schema(description = "Milliseconds since 1970") long writtenAt,

        @Schema(description = "Left out when the specification belongs to another organisation")
        Optional<List<PartRecordDeviation>> deviations) {

    public record PartRecordValue(String name, String value, String unit) {}

    public record SealedPartValue(String name, String commitment) {}

    public record PartRecordDeviation(
            String name,
            SpecificationComparison.Kind code,
            String expected,

            @Schema(description = "Empty if the value is missing")
            String found) {}

    static PartRecordResponse of(PartRecordViewService.Row row) {
        StoredPartRecord stored = row.stored();
        PartMeasurementRecord written = row.read().record();
        return new PartRecordResponse(
                stored.subject(),
                stored.productId().value(),
                stored.authorParty().value(),
                stored.entered(),
                stored.serial(),
                stored.lot(),
                written.certificate(),
                written.specification(),
                written.measured().values().entrySet().stream()
                        .map(one -> new PartRecordValue(
                                one.getKey(),
                                one.getValue().text(),
                                one.getValue().unit()))
                        .toList(),
                row.read().sealed().entrySet().stream()
                        .map(one -> new SealedPartValue(one.getKey(), one.getValue()))
                        .toList(),
                stored.commitment(),
                HexFormat.of().formatHex(row.opening().salt()),
                stored.content().toString(),
                row.own(),
                stored.writtenAt(),
                row.comparison()
                        .map(comparison -> comparison.deviations().stream()
                                .map(one ->
                                        new PartRecordDeviation(one.name(), one.kind(), one.expected(), one.found()))
                                .toList()));
    }
}
