package com.jitrace.app.consumer.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.push.TestPushService;
import com.jitrace.app.consumer.push.TestPushService.Device;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A recall of many items, every tenth with an owner and a phone. Both times begin before the second administrator approves. */
@Tag("benchmark")
class LargeRecallIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int OWNERS = TestSize.of("recall.owners", 10_000, 600);
    private static final int ITEMS = OWNERS * 10;
    private static final int RELEASED_AT_ONCE = 10_000;
    private static final Duration LATENCY = Duration.ofMillis(50);

    @Test
    void verdictsSaySoAndEachOwnerHasOneMessageInTime() throws Exception {
        TestChannel channel = released();
        List<TestOwner> owners = OwnerScenes.register(
                channel, IntStream.range(0, OWNERS).mapToObj(i -> i * 10).toList());
        try (TestMessages messages = new TestMessages(channel, new TestPushService(LATENCY))) {
            List<Device> phones = new ArrayList<>();
            for (TestOwner owner : owners) {
                phones.add(messages.phoneOf(Language.ENGLISH, owner));
            }
            RecallService.Asking asked = messages.askToRecall(
                    new RecallScope.OfProduct(channel.product().value()));

            long begun = System.nanoTime();
            messages.approve(asked);
            for (int index : List.of(0, ITEMS / 2, ITEMS - 1)) {
                assertThat(APPLICATION
                                .the(VerdictService.class)
                                .verify(channel.code(index))
                                .state())
                        .isEqualTo(VerdictState.RECALLED);
            }
            Duration verdicts = Duration.ofNanos(System.nanoTime() - begun);
            messages.send();
            Duration sent = Duration.ofNanos(System.nanoTime() - begun);

            System.out.printf(
                    "recall: %d items, verdicts after %d ms; %d messages after %d ms over %d connections%n",
                    ITEMS,
                    verdicts.toMillis(),
                    OWNERS,
                    sent.toMillis(),
                    messages.service().connections());
            for (int i = 0; i < OWNERS; i++) {
                assertThat(phones.get(i).take())
                        .singleElement()
                        .asString()
                        .contains("It may burst", owners.get(i).code());
            }
            assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(OWNERS, OWNERS, 0, 0, 0));
            assertThat(messages.service().connections()).isLessThan(OWNERS / 4);
            ReferenceWork.atMost("the verdicts", (double) verdicts.toMillis(), 25);
            ReferenceWork.atMost("the messages", (double) sent.toMillis(), 420);
        }
    }

    private static TestChannel released() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Recalling");
        ProductId product = brand.product("Brut");
        TestChannel channel = new TestChannel(brand, brand, product, brand.codes(product, ITEMS));
        for (int first = 0; first < ITEMS; first += RELEASED_AT_ONCE) {
            ReleaseGoodsCommand release = new ReleaseGoodsCommand(
                    channel.items(first, Math.min(ITEMS, first + RELEASED_AT_ONCE) - 1), Optional.empty());
            TestChannel.certified(
                    channel.asBrand(() -> APPLICATION.the(MovementService.class).record(release)));
        }
        return channel;
    }
}
