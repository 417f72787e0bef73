package com.jitrace.app.supply.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GateScanFacts.Known;
import com.jitrace.app.supply.decision.GateScanFacts.Warnings;
import com.jitrace.app.supply.decision.GateScanFacts.Whereabouts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.text.IndexSpan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GateUnitDecisionTest {
    private static final ProductId BRAKE = new ProductId("1".repeat(32));
    private static final String STRANGE = "3".repeat(32);
    private static final GatePartNumberCoverage EXPECTED = new GatePartNumberCoverage(Set.of(BRAKE), Set.of());
    private static final Warnings NONE = new Warnings(false, false);
    private static final GateScanFacts GOOD = new Known(BRAKE, Whereabouts.ARRIVING_IN_UNIT, true, true, NONE);
    private static final GateScanFacts RECALLED =
            new Known(BRAKE, Whereabouts.ARRIVING_IN_UNIT, true, true, new Warnings(true, false));

    private static ScannedUnitFacts.Stretch stretch(int first, int last, GateScanFacts facts) {
        return new ScannedUnitFacts.Stretch(new BatchRef("BATCH"), new IndexSpan(first, last), facts);
    }

    private static GateUnitDecision judged(Whereabouts where, ScannedUnitFacts.Stretch... parts) {
        return GateUnitDecision.of(new ScannedUnitFacts("a".repeat(32), where, List.of(parts)), EXPECTED);
    }

    @Test
    void aUnitOfGoodPartsComesIn() {
        GateUnitDecision judged = judged(Whereabouts.ARRIVING, stretch(0, 3, GOOD), stretch(7, 7, GOOD));
        assertThat(judged.decision()).isEqualTo(new GateDecision(GateVerdictKind.ACCEPT, List.of()));
        assertThat(judged.troubles()).isEmpty();
    }

    @Test
    void onePartThatMayNotComeInKeepsTheUnitOutAndIsNamed() {
        GateScanFacts wrong = new Known(new ProductId(STRANGE), Whereabouts.ARRIVING_IN_UNIT, true, false, NONE);
        GateUnitDecision judged = judged(
                Whereabouts.ARRIVING,
                stretch(0, 3, GOOD),
                stretch(4, 4, RECALLED),
                stretch(5, 6, RECALLED),
                stretch(7, 7, wrong),
                stretch(8, 8, new GateScanFacts.Unknown()));
        assertThat(judged.decision())
                .isEqualTo(new GateDecision(
                        GateVerdictKind.REJECT,
                        List.of(
                                GateRefusalReason.UNKNOWN,
                                GateRefusalReason.NOT_AUTHORISED,
                                GateRefusalReason.WRONG_PART,
                                GateRefusalReason.RECALLED)));
        assertThat(judged.troubles())
                .containsExactly(
                        new GatePartUnit.FaultyRange(
                                new BatchRef("BATCH"), new IndexSpan(4, 6), List.of(GateRefusalReason.RECALLED)),
                        new GatePartUnit.FaultyRange(
                                new BatchRef("BATCH"),
                                new IndexSpan(7, 7),
                                List.of(GateRefusalReason.NOT_AUTHORISED, GateRefusalReason.WRONG_PART)),
                        new GatePartUnit.FaultyRange(
                                new BatchRef("BATCH"), new IndexSpan(8, 8), List.of(GateRefusalReason.UNKNOWN)));
    }

    @Test
    void whatTheUnitItselfIsComesFirst() {
        assertThat(judged(Whereabouts.HERE, stretch(0, 3, RECALLED)).decision().reasons())
                .containsExactly(GateRefusalReason.ALREADY_RECEIVED);
        assertThat(judged(Whereabouts.ELSEWHERE, stretch(0, 3, GOOD)).decision().reasons())
                .containsExactly(GateRefusalReason.NOT_ADDRESSED);
        assertThat(judged(Whereabouts.ARRIVING_IN_UNIT, stretch(0, 3, GOOD))
                        .decision()
                        .reasons())
                .containsExactly(GateRefusalReason.IN_UNIT);
        assertThat(judged(Whereabouts.ARRIVING).decision().reasons()).containsExactly(GateRefusalReason.EMPTY_UNIT);
    }

    @Test
    void itsTroublesAreKeptAsTheyAreRead() {
        GatePartUnit unit = new GatePartUnit(
                "b".repeat(32),
                40,
                List.of(
                        new GatePartUnit.FaultyRange(
                                new BatchRef("D8F1C"),
                                new IndexSpan(4, 6),
                                List.of(GateRefusalReason.RECALLED, GateRefusalReason.ON_HOLD)),
                        new GatePartUnit.FaultyRange(
                                new BatchRef("D8F1C"), new IndexSpan(9, 9), List.of(GateRefusalReason.UNKNOWN))));
        assertThat(unit.written())
                .hasToString("{\"parts\":[{\"first\":4,\"last\":6,\"reasons\":\"RECALLED ON_HOLD\",\"ref\":\"D8F1C\"},"
                        + "{\"first\":9,\"last\":9,\"reasons\":\"UNKNOWN\",\"ref\":\"D8F1C\"}]}");
        assertThat(GatePartUnit.read(unit.written().toString())).isEqualTo(unit.troubles());
        assertThat(unit.troubles().stream().map(GatePartUnit.FaultyRange::shown))
                .containsExactly("D8F1C/4-6", "D8F1C/9");
        assertThat(unit.ownOf(List.of(GateRefusalReason.RECALLED, GateRefusalReason.ACCEPTED_OFFLINE)))
                .containsExactly(GateRefusalReason.ACCEPTED_OFFLINE);
    }

    @Test
    void aSampleFallsOnAUnitWhenOneOfItsPartsIsDue() {
        SamplingPlan third = new SamplingPlan(SamplingPlan.Plan.EVERY, 3);
        assertThat(third.dueWithin(0, 1)).isOne();
        assertThat(third.dueWithin(1, 2)).isZero();
        assertThat(third.dueWithin(1, 3)).isOne();
        assertThat(third.dueWithin(3, 1)).isOne();
        assertThat(SamplingPlan.NOTHING.dueWithin(0, 5)).isZero();
    }
}
