package com.jitrace.app.web.rest.quality;

import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityClaimView;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "SupplierClaim", description = "A manufacturer's quality notice as sent to one supplier")
public record SentQualityClaim(
        String id,
        @Schema(description = "The name of the other side") String partner,
        @Schema(description = "The part number's name") String part,

        @Schema(description = "This supplier's share of the goods, like 7F3KQ/0-99")
        List<String> items,

        @Schema(description = "The supplier's own numbers for them, with commas between")
        String lots,

        @Schema(description = "What is wrong") String words,
        String remedy,
        FaultSeverity severity,

        @Schema(format = "date", description = "The day by which the answer is wanted, UTC")
        String due,

        @Schema(description = "SETTLED once the manufacturer has closed the notice")
        QualityClaimView.State state,

        @Schema(description = "Left out until the supplier answers")
        Optional<SupplierClaimReply> answer,

        @Schema(description = "Those of the notice that suppliers may read, and that of the answer")
        List<QualityFileFields> files) {

    public record SupplierClaimReply(
            boolean accepted,
            String words,
            CorrectiveMeasureFields measures,

            @Schema(description = "ENTERED if the manufacturer has entered it")
            QualityClaimView.Via via,

            @Schema(description = "The person's name") String by,
            @Schema(description = "Milliseconds since 1970") long at) {
        static Optional<SupplierClaimReply> of(QualityClaimView.Reply reply) {
            boolean accepted = reply.state() == QualityClaimView.State.ACCEPTED;
            return accepted || reply.state() == QualityClaimView.State.DECLINED
                    ? Optional.of(new SupplierClaimReply(
                            accepted,
                            reply.words(),
                            CorrectiveMeasureFields.of(reply.measures()),
                            reply.via(),
                            reply.byName(),
                            reply.at()))
                    : Optional.empty();
        }
    }

    static SentQualityClaim of(QualityClaimView claim) {
        DefectAndRemedyText fault = claim.fault();
        return new SentQualityClaim(
                claim.id(),
                claim.partner(),
                claim.part(),
                List.of(claim.items().split(", ", -1)),
                claim.lots(),
                fault.words(),
                fault.remedy(),
                fault.severity(),
                claim.due().toString(),
                claim.state(),
                SupplierClaimReply.of(claim.reply()),
                QualityFileFields.of(claim.files()));
    }
}
