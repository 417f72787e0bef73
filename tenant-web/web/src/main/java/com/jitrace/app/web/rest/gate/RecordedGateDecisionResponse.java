package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(
        name = "StoredGateDecision",
        description =
                "A decision of a gate. The answer to a quarantine has no product, measured, standing and chainReason.")
public record RecordedGateDecisionResponse(
        @Schema(description = "The device's own id for the scan")
        String client,

        @Schema(description = "Like 7F3KQ/12; empty if the scan names no part")
        String item,

        GateVerdictKind decision,
        String id,
        String gate,

        @Schema(description = "Its number among the gate's decisions")
        long place,

        @Schema(description = "What was scanned") String code,
        List<GateRefusalReasonResponse> reasons,

        @Schema(
                description =
                        "The part was measured out of its unit and passed; its decision stays QUARANTINE with IN_UNIT")
        boolean goodSample,

        @Schema(description = "Present if the part was put aside because its supplier's record had not come")
        Optional<Boolean> awaitsRecord,

        @Schema(description = "The reason that a person gave")
        String words,

        @Schema(description = "The id of the decision that this one replaces, or empty")
        String overrules,

        @Schema(description = "The SHA-256 of the decision's document, as on the chain")
        String document,

        @Schema(description = "0 if nothing was sent to the chain")
        long submission,

        @Schema(description = "Milliseconds since 1970") long scannedAt,
        @Schema(description = "Milliseconds since 1970") long decidedAt,
        @Schema(description = "The person's name") String by,

        @Schema(description = "If a unit was scanned: its id")
        Optional<String> unit,

        @Schema(description = "With unit: how many parts it holds")
        Optional<Integer> parts,

        @Schema(description = "With unit: the first of its parts that must not come in")
        Optional<List<GateUnitProblem>> troubles,

        @Schema(description = "The part number's name") Optional<String> product,

        @Schema(description = "The values that were measured at the gate, as JSON text, or empty")
        Optional<String> measured,

        @Schema(description = "The state on the chain; an accepted part is received only when it is FINAL")
        Optional<DecidedScanQueries.Standing> standing,

        @Schema(description = "The chain's reason for a refusal, or empty")
        Optional<String> chainReason,

        @Schema(description = "Why a rule stopped it, in the language of the request")
        Optional<List<String>> ruleTexts) {

    static RecordedGateDecisionResponse of(GateScan scan) {
        return of(scan, Optional.empty(), Language.ENGLISH);
    }

    static RecordedGateDecisionResponse of(DecidedScanQueries.View view, Language language) {
        return of(view.scan(), Optional.of(view), language);
    }

    private static RecordedGateDecisionResponse of(
            GateScan scan, Optional<DecidedScanQueries.View> view, Language language) {
        return new RecordedGateDecisionResponse(
                scan.clientId(),
                scan.item().map(RecordedGateDecisionResponse::name).orElse(""),
                scan.decision(),
                scan.id(),
                scan.gateId(),
                scan.place(),
                scan.seen(),
                GateRefusalReasonResponse.of(scan.reasons()),
                scan.isGoodSample(),
                Optional.of(true).filter(any -> scan.awaitsRecord()),
                scan.words(),
                scan.overrules(),
                scan.doc(),
                scan.outboxId(),
                scan.scannedAt(),
                scan.decidedAt(),
                scan.decidedByName(),
                scan.unit().map(GatePartUnit::id),
                scan.unit().map(GatePartUnit::parts),
                scan.unit().map(GateUnitProblem::of),
                view.map(DecidedScanQueries.View::product),
                view.map(found -> found.scan().measured()),
                view.map(DecidedScanQueries.View::standing),
                view.map(DecidedScanQueries.View::chainReason),
                scan.ruleText().map(text -> List.of(text.in(language))));
    }

    static String name(GatePartItem item) {
        return item.ref() + "/" + item.index();
    }
}
