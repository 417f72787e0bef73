package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleVerdictsTest {
    private static final Set<VerdictState> OWNERS_WORD = EnumSet.of(VerdictState.STOLEN, VerdictState.YOURS);
    private static final SampleVerdicts.Subject SUBJECT =
            new SampleVerdicts.Subject("Helan Estate", "helan.example", Optional.empty(), Optional.empty(), List.of());

    @Test
    void everyStateHasASampleWhoseSentencesAreComplete() {
        for (VerdictState state : EnumSet.complementOf(EnumSet.copyOf(OWNERS_WORD))) {
            Verdict sample = SampleVerdicts.of(state, SUBJECT, 1_700_000_000_000L);
            assertThat(sample.state()).isEqualTo(state);
            assertThat(sample.code()).isEqualTo(SampleVerdicts.CODE);
            for (Language language : Language.CONSOLE) {
                VerdictWording wording = new VerdictWording(sample, Texts.in(language));
                assertThat(wording.headline() + wording.advice())
                        .as("%s in %s", state, language)
                        .doesNotContain("{", "verdict.", "mismatch.")
                        .isNotBlank();
                assertThat(sample.reasons())
                        .allSatisfy(reason -> assertThat(wording.why(reason))
                                .as("%s of %s", reason, state)
                                .doesNotContain("{", "why."));
            }
        }
    }
}
