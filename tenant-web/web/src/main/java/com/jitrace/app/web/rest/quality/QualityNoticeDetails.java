package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.Complaint;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.rest.assembly.WhereUsedTotals;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record QualityNoticeDetails(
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
        long enteredAt,

        @Schema(description = "When the maker took it back or the goods went back; 0 while it stands")
        long endedAt,

        @Schema(description = "Whether manufacturers that have its goods are warned")
        boolean warnsCustomers,

        String lot,
        @Schema(description = "Like 7F3KQ/0-99") List<String> items,
        List<QualityNoticeStep> steps,

        @Schema(description = "For a supplier: the manufacturers that it is meant for")
        List<QualityNoticeDelivery> told,

        @Schema(description = "Left out in the state GIVEN") Optional<WhereUsedTotals> reach,

        @Schema(description = "Left out in the state GIVEN, and for suppliers")
        Optional<ComplaintDetails> complaint) {

    public record QualityNoticeStep(
            QualityNotice.State state,
            @Schema(description = "The person's name") String by,
            @Schema(description = "Milliseconds since 1970") long at,
            String words,

            @Schema(description = "The ids of the holds or approvals that came of it")
            List<String> made) {}

    public record QualityNoticeDelivery(
            String manufacturer,

            @Schema(description = "When it was delivered, in milliseconds since 1970; 0 if not yet")
            long at) {}

    static QualityNoticeDetails of(
            QualityNoticeViewService.View view, Optional<WhereUsedTotals> reach, Optional<Complaint> complaint) {
        QualityNotice notice = view.notice();
        DefectAndRemedyText fault = notice.finding();
        return new QualityNoticeDetails(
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
                notice.enteredAt(),
                notice.endedAt(),
                notice.warnsCustomers(),
                view.goods().lot(),
                view.goods().items().stream().map(ItemNumberRange::name).toList(),
                view.steps().stream()
                        .map(step -> new QualityNoticeStep(
                                step.state(), step.byName(), step.doneAt(), step.words(), step.outcome()))
                        .toList(),
                view.told().stream()
                        .map(one -> new QualityNoticeDelivery(one.manufacturer(), one.toldAt()))
                        .toList(),
                reach,
                complaint.map(ComplaintDetails::of));
    }
}
