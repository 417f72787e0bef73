package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchDifference;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "DespatchAnswer",
        description = "The shipments under one number; times are milliseconds since 1970, or 0")
public record DespatchResponse(
        String id,

        @Schema(description = "Whether this organisation is the sender")
        boolean byUs,

        String partner,
        String despatch,
        List<String> orders,
        Despatch.DespatchState state,
        List<DespatchAdviceFields.AdvisedLine> lines,

        @Schema(description = "Shipped, final and not taken back")
        long items,

        List<DifferenceAnswer> differences,
        long createdAt,
        long countedAt) {
    public record DifferenceAnswer(
            DespatchDifference.DifferenceKind kind,
            DespatchDifference.DifferenceStage stage,
            String gtin,
            String expectedLot,
            String foundLot,
            long items) {}

    static DespatchResponse of(Despatch one) {
        return new DespatchResponse(
                one.id(),
                one.byUs(),
                one.partner(),
                one.number(),
                one.orders(),
                one.state(),
                one.lines().stream()
                        .map(line -> new DespatchAdviceFields.AdvisedLine(
                                line.gtin(), Optional.of(line.lot()).filter(lot -> !lot.isEmpty()), line.quantity()))
                        .toList(),
                one.items(),
                one.differences().stream()
                        .map(found -> new DifferenceAnswer(
                                found.kind(),
                                found.stage(),
                                found.gtin(),
                                found.expectedLot(),
                                found.foundLot(),
                                found.items()))
                        .toList(),
                one.createdAt(),
                one.countedAt());
    }
}
