package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.testing.DatabaseWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts the statements and rows of the requests that come most often. */
class EverydayCostTest {
    private final TestApplication application = TestApplication.running();
    private final VerdictService verdictService = application.the(VerdictService.class);
    private final TestChannel channel = TestChannel.of("Counted");

    @Test
    void theFirstVerdictOnAnItemNeedsNoStatement() {
        String code = channel.code(5);
        verdictService.verifyToProve(Optional.empty(), channel.code(0), CheckLocation.NONE);

        DatabaseWork work = application.count(() -> assertThat(verdictService
                        .verifyToProve(Optional.empty(), code, CheckLocation.NONE)
                        .verdict()
                        .state())
                .isEqualTo(VerdictState.OPEN));

        long ofTheCounter = application.count(() -> {}).statements();
        assertThat(work.statements() - ofTheCounter).isZero();
    }

    @Test
    void aSaleDoesNotReadThePendingSalesOfOtherItems() {
        TestChannel own = TestChannel.unshared("Counted");
        own.ship(own.items(0, 59));
        own.receive(own.items(0, 59));
        sell(own, 0);
        DatabaseWork early = application.count(() -> sell(own, 1));
        IntStream.range(2, 50).forEach(item -> sell(own, item));

        DatabaseWork late =
                application.count(() -> assertThat(sell(own, 50)).isInstanceOf(RecordingResult.Waiting.class));

        assertThat(late.statements() - application.count(() -> {}).statements()).isEqualTo(3);
        assertThat(late.rowsRead()).isLessThanOrEqualTo(early.rowsRead() + 5);
        assertThat(sell(own, 25)).as("an item whose sale is pending").isInstanceOf(RecordingResult.NotRecorded.class);
        application.settle();
    }

    @Test
    void manyChecksAreStoredByAsManyStatementsAsOne() {
        statementsToStoreChecks(0, 1);
        assertThat(statementsToStoreChecks(10, 40)).isEqualTo(statementsToStoreChecks(1, 2));
        assertThat(verdictService.verify(channel.code(39)).standing().checks()).isEqualTo(1);
    }

    private long statementsToStoreChecks(int first, int end) {
        IntStream.range(first, end)
                .forEach(item -> verdictService.check(
                        Optional.empty(),
                        channel.code(item),
                        CheckLocation.NONE,
                        new CheckVisitorData("127.0.0.1", "Mozilla/5.0", true)));
        return application.count(application::deliverEvents).statements();
    }

    private RecordingResult sell(TestChannel channel, int item) {
        return channel.asShop(() -> application
                .the(MovementService.class)
                .record(new SellGoodsCommand(channel.items(item, item), TestChannel.HAMBURG)));
    }
}
