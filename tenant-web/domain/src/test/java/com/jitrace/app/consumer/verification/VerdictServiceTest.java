package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What consumers read after real sales and counted checks. */
class VerdictServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel BOTTLES = TestChannel.of("Grain spirit");

    @BeforeAll
    static void sellThree() {
        TestChannel.certified(BOTTLES.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new SellGoodsCommand(BOTTLES.items(0, 2), TestChannel.LYON))));
    }

    @Test
    void theBuyerByPostTheSecondScanAtHomeAndThePresentReadNoWarning() {
        for (VerdictWording read : List.of(check(0, 1, "DE-HH"), check(0, 1, ""), check(0, 2, "CN-BJ"))) {
            assertThat(read.verdict().state()).isEqualTo(VerdictState.SOLD);
            assertThat(read.colour()).isEqualTo("blue");
            assertThat(read.headline()).startsWith("Sold on ");
            assertThat(read.warns()).isFalse();
            assertThat(read.verdict().reasons()).extracting(read::answer).doesNotContain(Verdict.Answer.DIFFERS);
        }
        assertThat(check(0, 2, "").aboutTheSale()).containsExactly("Checked 2 times since its sale.");
    }

    @Test
    void the26thBuyerOfARefilledBottleReadsTheCount() {
        IntStream.rangeClosed(1, 25).forEach(buyer -> check(1, buyer, "FR-ARA"));

        VerdictWording read = check(1, 26, "FR-ARA");

        assertThat(read.colour()).isEqualTo("amber");
        assertThat(read.headline()).isEqualTo("Checked 25 times since its sale.");
        assertThat(read.advice()).contains("may be a copy");
        assertThat(read.aboutTheSale()).singleElement().asString().startsWith("Sold on ");
        JsonObject json = VerdictJson.of(read.verdict(), Optional.empty(), Language.ENGLISH);
        assertThat(json.getString("state")).isEqualTo("SOLD");
        assertThat(json.getJsonObject("checks").getInt("sinceSale")).isEqualTo(25);
    }

    @Test
    void manyChecksOfOneDayAreStatedWithoutAWarningOrAnAllClear() {
        IntStream.rangeClosed(1, 9).forEach(guest -> check(10, guest, "FR-ARA"));

        VerdictWording read = check(10, 10, "FR-ARA");

        assertThat(read.verdict().state()).isEqualTo(VerdictState.MATCH);
        assertThat(read.why(read.verdict().reasons().getLast()))
                .isEqualTo("The code was checked 9 times, from 1 region.");
    }

    @Test
    void thePageFollowsTheBrandsMarkBeforeAndAfterTheSale() {
        for (int item : List.of(2, 11)) {
            mark(item, CodeCopyMark.COPIED);
            assertThat(check(item, 1, "US-NY").colour()).isEqualTo("red");
            assertThat(check(item, 1, "").headline()).endsWith("found copies of this code.");

            mark(item, CodeCopyMark.SHOWN_IN_PUBLIC);
            assertThat(check(item, 1, "FR-ARA").colour()).isEqualTo("grey");
            assertThat(check(item, 1, "US-NY").advice()).contains("proves nothing");

            mark(item, CodeCopyMark.EXPLAINED);
            assertThat(check(item, 1, "").isReassuring()).isTrue();
        }
    }

    private static void mark(int item, CodeCopyMark mark) {
        APPLICATION.the(Databases.class).inTransaction(BOTTLES.brand().id(), () -> {
            APPLICATION
                    .the(CheckHistoryRepository.class)
                    .mark(
                            new BatchRef(BOTTLES.ref()),
                            item,
                            mark,
                            APPLICATION.clock().millis());
            return true;
        });
    }

    /** Each person has a phone in another network. */
    private static VerdictWording check(int item, int person, String region) {
        Verdict verdict = APPLICATION
                .the(VerdictService.class)
                .check(
                        Optional.empty(),
                        BOTTLES.code(item),
                        CheckLocation.named(region),
                        new CheckVisitorData("127.0." + person + ".1", "Mozilla/5.0", true));
        APPLICATION.deliverEvents();
        return new VerdictWording(verdict, Texts.in(Language.ENGLISH));
    }
}
