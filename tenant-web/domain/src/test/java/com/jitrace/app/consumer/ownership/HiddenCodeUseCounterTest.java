package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.scananalysis.ScoreCause;
import com.jitrace.app.consumer.scananalysis.SuspicionScore;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HiddenCodeUseCounterTest {
    private static final String WELL_FORMED = "0000000000000";

    @Test
    void aWrongHiddenCodeCountsOnceADayAndATypingErrorNever() {
        TestOwner buyer = TestOwner.buyer();
        type(buyer, "0000000000001", 1);
        type(buyer, "too short", 2);
        type(buyer, HiddenCodes.of(buyer.item().issued()), 3);
        assertThat(score(buyer).total()).isZero();

        type(buyer, WELL_FORMED, 1);
        type(buyer, WELL_FORMED, 1);
        assertThat(score(buyer).points(ScoreCause.WRONG_INNER_CODE)).isEqualTo(30);
    }

    @Test
    void theRightCodeCountsForAnybodyButTheOwner() {
        TestOwner owner = TestOwner.withAnItem();
        String hidden = HiddenCodes.of(owner.item().issued());
        type(owner, hidden, 1);
        assertThat(score(owner).secondClaims()).isZero();

        type(owner.another(), hidden, 2);
        assertThat(score(owner).secondClaims()).isOne();

        APPLICATION.clock().move(Duration.ofDays(1));
        type(owner.another(), hidden, 2);
        assertThat(score(owner).secondClaims()).as("the same network again").isOne();
        type(owner.another(), hidden, 3);
        assertThat(score(owner).secondClaims()).isEqualTo(2);
    }

    private static void type(TestOwner person, String typed, int network) {
        APPLICATION
                .the(HiddenCodeUseCounter.class)
                .count(
                        person.item(),
                        typed,
                        person.key(),
                        new CheckVisitorData("127.0." + network + ".1", "Mozilla/5.0", true));
        APPLICATION.deliverEvents();
    }

    private static SuspicionScore score(TestOwner person) {
        int index = person.item().issued().index();
        return APPLICATION
                .the(Databases.class)
                .inTransaction(
                        BAGS.brand().id(),
                        () -> TestApplication.running()
                                .the(CheckHistoryRepository.class)
                                .of(
                                        new BatchRef(BAGS.ref()),
                                        index,
                                        APPLICATION.clock().millis()))
                .score();
    }
}
