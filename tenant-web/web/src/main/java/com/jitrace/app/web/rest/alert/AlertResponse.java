package com.jitrace.app.web.rest.alert;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "AlertAnswer", description = "Something that does not fit. Texts are in the language of the request.")
public record AlertResponse(
        long id,

        @Schema(description = "Like COPY or DIVERSION; expect further kinds")
        String kind,

        @Schema(description = "WEAK, MEDIUM or STRONG") String strength,
        String title,

        @Schema(description = "What happened, in one or two sentences")
        String what,

        String nextStep,
        List<AlertReason> reasons,

        @Schema(description = "The party that the brand can ask, or empty")
        String partner,

        String partnerName,
        @Schema(description = "Its id, or empty") String product,
        @Schema(description = "Its label, or empty") String lot,

        @Schema(description = "Empty when the items are of several batches")
        String batch,

        @Schema(description = "Counted from 0; only in alerts about one item")
        Optional<Integer> item,

        int items,

        @Schema(description = "How often it happened: checks, attempts or reports")
        int times,

        @Schema(description = "ISO 3166-2 regions, the most frequent first")
        List<String> places,

        @Schema(description = "The cities and counties in them that are known, like CN-4403; the most frequent first")
        List<String> divisions,

        @Schema(description = "Milliseconds since 1970") long openedAt,
        @Schema(description = "Milliseconds since 1970") long changedAt,

        @Schema(description = "The account that works on it, or empty")
        String assignee,

        @Schema(description = "Empty while it is open; ENDED when its cause went away")
        String decision) {
    public record AlertReason(String id, String argument, String text) {}

    static AlertResponse of(Alert alert, Texts texts) {
        AlertWording words = new AlertWording(alert, texts);
        AlertFinding finding = alert.finding();
        AlertFinding.Goods goods = finding.goods();
        return new AlertResponse(
                alert.id(),
                finding.kind().name(),
                finding.strength().name(),
                words.title(),
                words.sentence(),
                words.nextStep(),
                finding.reasons().stream()
                        .map(reason -> new AlertReason(reason.id(), reason.argument(), words.reason(reason)))
                        .toList(),
                alert.partner().value(),
                alert.partnerName(),
                goods.productId().value(),
                goods.lot(),
                goods.ref().value(),
                goods.isOneItem() ? Optional.of(goods.index()) : Optional.empty(),
                finding.extent().items(),
                finding.extent().times(),
                finding.extent().regions(),
                finding.extent().divisions(),
                alert.openedAt(),
                alert.changedAt(),
                alert.assignee(),
                alert.decision());
    }
}
