package com.jitrace.app.web.console.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.decision.Reason;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ObservationWordsTest {
    /** The first three name no goods, and the others are written as movements. */
    private static final Set<Reason> OBSERVED = EnumSet.complementOf(
            EnumSet.of(Reason.NO_CODE, Reason.MISTYPED, Reason.UNKNOWN, Reason.OPENED, Reason.SENT_BACK));

    @Test
    void everyReasonThatAGateWritesOnTheChainHasWordsInAJourney() {
        for (Language language : Language.CONSOLE) {
            assertThat(OBSERVED).allMatch(reason -> Texts.in(language).has("observed." + reason.onChain()));
        }
    }
}
