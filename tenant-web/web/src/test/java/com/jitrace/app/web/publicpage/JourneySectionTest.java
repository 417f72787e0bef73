package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.DatedJourneyStep;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JourneySectionTest {
    @Test
    void aShipmentAwaitsItsReceiverUntilItIsReceivedOrTakenBack() {
        assertThat(remarkOnFirst("ship")).contains("journey.one-sided");
        assertThat(remarkOnFirst("ship", "receive")).isEmpty();
        assertThat(remarkOnFirst("ship", "correct", "ship", "receive")).contains("journey.taken-back");
    }

    private static Optional<String> remarkOnFirst(String... acts) {
        List<DatedJourneyStep> steps = Stream.of(acts)
                .map(act -> new DatedJourneyStep(
                        new ItemJourneyStep(
                                new ItemJourneyStep.Id(1, 0),
                                new BatchRef("7F3KQ"),
                                0,
                                0,
                                act,
                                new PartyId("a".repeat(32)),
                                PartyId.NONE),
                        "",
                        true,
                        LocalDate.EPOCH))
                .toList();
        return JourneySection.remark(steps, 0);
    }
}
