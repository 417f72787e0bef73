package com.jitrace.app.web.console.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ObservationWordsTest {
    /** The first four name no goods, a part that awaits its record is not written, and the others are written as movements. */
    private static final Set<GateRefusalReason> OBSERVED = EnumSet.complementOf(EnumSet.of(
            GateRefusalReason.NO_CODE,
            GateRefusalReason.MISTYPED,
            GateRefusalReason.SEVERAL_BOXES,
            GateRefusalReason.UNKNOWN,
            GateRefusalReason.AWAITS_RECORD,
            GateRefusalReason.OPENED,
            GateRefusalReason.SENT_BACK));

    @Test
    void everyReasonThatAGateWritesOnTheChainHasWordsInAJourney() {
        for (Language language : Language.CONSOLE) {
            assertThat(OBSERVED)
                    .isNotEmpty()
                    .allMatch(reason -> Texts.in(language).has("observed." + reason.onChain()));
        }
    }
}
