package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityNotice;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record QualityNoticeSummary(
        String id,
        QualityNotice.State state,
        @Schema(description = "Whether its goods were held") boolean held,

        @Schema(description = "The goods as the writer named them")
        String of,

        @Schema(description = "The supplier's party; empty for an own notice")
        String from,

        @Schema(description = "What is wrong") String words,
        String remedy,
        FaultSeverity severity,
        @Schema(description = "The writer's name") String by,
        @Schema(description = "Milliseconds since 1970") long writtenAt,

        @Schema(description = "When it reached this organisation, in milliseconds since 1970")
        long enteredAt) {
    static QualityNoticeSummary of(QualityNotice notice) {
        DefectAndRemedyText fault = notice.finding();
        return new QualityNoticeSummary(
                notice.id(),
                notice.state(),
                notice.isHeld(),
                notice.about(),
                notice.fromParty().value(),
                fault.words(),
                fault.remedy(),
                fault.severity(),
                notice.writtenByName(),
                notice.writtenAt(),
                notice.enteredAt());
    }
}
