package com.jitrace.app.start;

import com.jitrace.app.consumer.resolver.DigitalLink;
import com.jitrace.app.consumer.verification.SampleVerdicts;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Answers a sample scan while the server still deploys its pages. That loads the towns of the world, GS1's table and the formats of texts, for
 * which all scans after a restart would otherwise wait for seconds. It reads no database and counts no check.
 */
@ApplicationScoped
class ScanWarmUpWorker implements BackgroundWorker {
    private static final String SAMPLE_PATH = "/01/09506000134352/21/" + SampleVerdicts.CODE;

    private final Clock clock;

    @Inject
    ScanWarmUpWorker(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void start(Threads threads) {
        threads.start("warm-up", this::answerSample);
    }

    private void answerSample() {
        Verdict sold = SampleVerdicts.of(
                VerdictState.SOLD,
                new SampleVerdicts.Subject("", "", Optional.empty(), Optional.empty(), List.of()),
                clock.millis());
        Language.CONSOLE.forEach(language -> VerdictJson.text(sold, Optional.empty(), language));
        DigitalLink.ofRequest(SAMPLE_PATH, "");
    }
}
