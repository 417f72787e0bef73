package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.CheckLocation;
import java.util.List;
import java.util.Optional;

/** Judges made-up facts by the product's rules. */
final class SimulatedVerdicts {

    private SimulatedVerdicts() {}

    /** The colour of the page that a consumer reads there. */
    static String colour(VerdictItemFacts facts, CheckLocation location) {
        VerdictRules rules = VerdictRules.of(facts, location);
        return VerdictVariant.of(new Verdict(
                        rules.state(),
                        "",
                        Optional.empty(),
                        "",
                        "",
                        Optional.empty(),
                        rules.reasons(),
                        facts.journey(),
                        List.of(),
                        facts.sale(),
                        Optional.empty(),
                        PlaceComparison.of(facts, location),
                        facts.standing(),
                        facts.record(),
                        facts.label(),
                        PackVerdictReasons.NONE))
                .colour();
    }
}
