package com.jitrace.app.supply.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GateScanFacts.Known;
import com.jitrace.app.supply.decision.GateScanFacts.Warnings;
import com.jitrace.app.supply.decision.GateScanFacts.Whereabouts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.gate.SamplingPlan;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GateDecisionTest {
    private static final ProductId BRAKE = new ProductId("1".repeat(32));
    private static final ProductId SENSOR = new ProductId("2".repeat(32));
    private static final String STRANGE = "3".repeat(32);
    private static final GatePartNumberCoverage EXPECTED = new GatePartNumberCoverage(Set.of(BRAKE), Set.of(SENSOR));
    private static final Warnings NONE = new Warnings(false, false);

    @Test
    void anExpectedPartOfAnAuthorisedSupplierThatArrivesIsAccepted() {
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, true, true, NONE)))
                .isEqualTo(new GateDecision(GateVerdictKind.ACCEPT, List.of()));
    }

    @Test
    void eachKindOfBadPartIsRefusedWithItsOwnReason() {
        assertThat(judged(new GateScanFacts.NoCode()))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.NO_CODE));
        assertThat(judged(new GateScanFacts.Mistyped()))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.MISTYPED));
        assertThat(judged(new GateScanFacts.Unknown()))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.UNKNOWN));
        assertThat(judged(new Known(new ProductId(STRANGE), Whereabouts.ARRIVING, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.WRONG_PART));
        assertThat(judged(new Known(SENSOR, Whereabouts.ARRIVING, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.WRONG_PLACE));
        assertThat(judged(new Known(BRAKE, Whereabouts.ELSEWHERE, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.NOT_ADDRESSED));
        assertThat(judged(new Known(BRAKE, Whereabouts.HERE, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.ALREADY_RECEIVED));
        assertThat(judged(new Known(BRAKE, Whereabouts.ENDED, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.CANCELLED));
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING_IN_UNIT, true, true, NONE)))
                .isEqualTo(because(GateVerdictKind.QUARANTINE, GateRefusalReason.IN_UNIT));
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, true, true, new Warnings(true, false))))
                .isEqualTo(because(GateVerdictKind.QUARANTINE, GateRefusalReason.RECALLED));
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, true, true, new Warnings(false, true))))
                .isEqualTo(because(GateVerdictKind.QUARANTINE, GateRefusalReason.ON_HOLD));
    }

    @Test
    void aSupplierMustHaveBeenAuthorisedWhenThePartWasMadeAndMustBeNow() {
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, false, true, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.NOT_AUTHORISED));
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, true, false, NONE)))
                .isEqualTo(because(GateVerdictKind.REJECT, GateRefusalReason.NOT_AUTHORISED));
    }

    @Test
    void theHardestReasonDecidesAndAllAreNamed() {
        assertThat(judged(new Known(SENSOR, Whereabouts.ARRIVING, true, true, new Warnings(true, true))))
                .isEqualTo(because(
                        GateVerdictKind.REJECT,
                        GateRefusalReason.WRONG_PLACE,
                        GateRefusalReason.RECALLED,
                        GateRefusalReason.ON_HOLD));
    }

    @Test
    void measurementsAddTheirReasons() {
        GateDecision accepted = judged(new Known(BRAKE, Whereabouts.ARRIVING, true, true, NONE));
        assertThat(accepted.and(List.of(GateRefusalReason.OUT_OF_TOLERANCE)))
                .isEqualTo(because(GateVerdictKind.QUARANTINE, GateRefusalReason.OUT_OF_TOLERANCE));
        assertThat(accepted.and(List.of(GateRefusalReason.OUT_OF_TOLERANCE, GateRefusalReason.SPECIFICATION_DIFFERS)))
                .isEqualTo(because(
                        GateVerdictKind.REJECT,
                        GateRefusalReason.SPECIFICATION_DIFFERS,
                        GateRefusalReason.OUT_OF_TOLERANCE));
    }

    @Test
    void whatWasLetInWithoutANetworkAndIsRefusedNowIsPutAside() {
        assertThat(judged(new GateScanFacts.Unknown()).afterAcceptingOffline())
                .isEqualTo(because(
                        GateVerdictKind.QUARANTINE, GateRefusalReason.UNKNOWN, GateRefusalReason.ACCEPTED_OFFLINE));
        assertThat(judged(new Known(BRAKE, Whereabouts.ARRIVING, true, true, NONE))
                        .afterAcceptingOffline()
                        .isAccepted())
                .isTrue();
    }

    @Test
    void nobodyOverridesWhatTheChainOrTheCodeSays() {
        assertThat(EnumSet.allOf(GateRefusalReason.class).stream().filter(GateRefusalReason::isOverridable))
                .containsExactly(
                        GateRefusalReason.WRONG_PART,
                        GateRefusalReason.WRONG_PLACE,
                        GateRefusalReason.ON_HOLD,
                        GateRefusalReason.SPECIFICATION_DIFFERS,
                        GateRefusalReason.OUT_OF_TOLERANCE);
        assertThat(GateDecision.because(List.of(GateRefusalReason.WRONG_PART, GateRefusalReason.NOT_AUTHORISED))
                        .isOverridable())
                .isFalse();
        assertThat(GateDecision.because(List.of(GateRefusalReason.WRONG_PART, GateRefusalReason.ON_HOLD))
                        .isOverridable())
                .isTrue();
        assertThat(GateDecision.because(List.of()).isOverridable()).isFalse();
    }

    @Test
    void theChainTakesEveryReasonsCode() {
        assertThat(Arrays.stream(GateRefusalReason.values()).map(GateRefusalReason::onChain))
                .allMatch(code -> code.matches("[a-z0-9][a-z0-9-]{0,39}"));
    }

    @Test
    void aSamplingPlanAsksForEveryNthOrTheFirstOfALot() {
        SamplingPlan third = new SamplingPlan(SamplingPlan.Plan.EVERY, 3);
        assertThat(LongStream.range(0, 4).map(judged -> third.dueWithin(judged, 1)))
                .containsExactly(1L, 0L, 0L, 1L);
        assertThat(third.dueWithin(1, 9)).isEqualTo(3);
        assertThat(SamplingPlan.NOTHING.dueWithin(0, 1)).isZero();
        assertThatThrownBy(() -> new SamplingPlan(SamplingPlan.Plan.EVERY, 0)).hasMessageContaining("EVERY 0");
    }

    private static GateDecision judged(GateScanFacts facts) {
        return GateDecision.of(facts, EXPECTED);
    }

    private static GateDecision because(GateVerdictKind decision, GateRefusalReason... reasons) {
        return new GateDecision(decision, List.of(reasons));
    }
}
