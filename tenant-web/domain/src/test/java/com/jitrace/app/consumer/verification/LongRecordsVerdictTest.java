package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestBacklog;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The newest step counts for a verdict, however many stand before it. */
class LongRecordsVerdictTest {
    private final TestApplication application = TestApplication.running();
    private final TestChannel channel = TestChannel.of("Long records");

    @Test
    void aPendingRecallBehindABacklogIsSaid() {
        TestBacklog.fill(channel.brand().id());
        TestBacklog.add(
                channel.brand().id(),
                List.of(new RecallStatement(
                        new RecallScope.OfBatch(channel.ref()), Optional.empty(), Optional.empty())));

        List<String> waiting = verdict().record().waiting();
        application.settle();

        assertThat(waiting).containsExactly("recall");
    }

    @Test
    void aSaleAfterFiveHundredStepsIsInTheJourney() {
        Statement inspected = new ObserveStatement(
                EventGoods.items(channel.ref(), IndexRanges.of(0, 0)), "inspecting", EventDetails.none());
        TestBacklog.add(channel.brand().id(), Collections.nCopies(500, inspected));
        application.settle();
        channel.ship(channel.items(0, 0));
        channel.receive(channel.items(0, 0));
        channel.sell(channel.items(0, 0));

        assertThat(verdict().journey()).hasSizeGreaterThan(500);
        assertThat(verdict().sale()).isPresent();
    }

    private Verdict verdict() {
        return application.the(VerdictService.class).verify(channel.code(0));
    }
}
