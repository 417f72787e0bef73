package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A capture is killed before and after each of its commits, and sent a second time. */
@Tag("deep-rest")
class EpcisKillsIT {
    /** Accepting, planning, three waves that are sent and settled, storing, and the commitment twice. */
    private static final int PLACES = 22;

    private static final Set<String> WRITERS = Set.of(
            "EpcisCaptureService.start",
            "RunningEpcisCapture.change",
            "DeferredCommit.commit",
            "EpcisAnchorTask.advanceOne");
    private static final TestBrand BRAND = TestBrand.fresh("Killed");
    private static final String DEALER = EpcisEvent.PARTY_URN + BRAND.partner().party;
    private static final TestEpcis MAKER = new TestEpcis(BRAND.admin);

    private final Batch tea = BRAND.issued(BRAND.product("Tea"), PLACES + 1);

    @Test
    void withProceedExactlyTheRightEventsExist() throws Exception {
        for (int place = 0; place < PLACES; place++) {
            String box = newSscc();
            JsonObject job = killedAndSentAgain(MAKER.proceeding(), withWrongEvents(rightEvents(place, box)), place);
            assertThat(faults(job, "errors")).containsExactly("4 capture.not-sold", "5 epcis.code-not-issued");
            assertDoneOnce(place, box);
        }
    }

    @Test
    void withRollbackNoneExistsUntilTheDocumentIsMended() throws Exception {
        for (int place = 0; place < PLACES; place++) {
            String box = newSscc();
            List<JsonObject> right = rightEvents(place, box);
            // a capture that is rolled back has three commits
            assertThat(faults(killedAndSentAgain(MAKER, withWrongEvents(right), place % 6), "errors"))
                    .hasSize(2);
            assertThat(stored(place, box)).isEmpty();
            assertThat(killedAndSentAgain(MAKER, right, place).getBoolean("success"))
                    .isTrue();
            assertDoneOnce(place, box);
        }
    }

    private List<JsonObject> rightEvents(int item, String box) {
        return List.of(
                step("commissioning", epc(tea, item)).build(),
                aggregation("ADD", box, epc(tea, item)).build(),
                shipping(DEALER, box).build());
    }

    private List<JsonObject> withWrongEvents(List<JsonObject> right) {
        return Stream.concat(
                        right.stream(),
                        Stream.of(
                                step("receiving", epc(tea, PLACES))
                                        .add("disposition", "returned")
                                        .build(),
                                step("storing", epc(tea, PLACES) + "X").build()))
                .toList();
    }

    private List<String> stored(int item, String box) {
        return MAKER.steps(
                "MATCH_anyEPC=" + String.join("|", epc(tea, item), box, epc(tea, PLACES), epc(tea, PLACES) + "X"));
    }

    private void assertDoneOnce(int item, String box) {
        assertThat(stored(item, box))
                .as("killed at %d", item)
                .containsExactly("commissioning", "AggregationEvent", "shipping");
        assertThat(texts(Sql.of(
                        "SELECT act FROM rm_event WHERE ref = ? AND first_index = ? ORDER BY leaf_index",
                        tea.ref(),
                        item)))
                .containsExactly("release", "pack", "ship");
        assertThat(
                        texts(
                                Sql.of(
                                        "SELECT state FROM outbox WHERE state <> 'FINAL' UNION SELECT state FROM epcis_capture WHERE state <> 'ENDED'")))
                .isEmpty();
        assertThat(texts(Sql.of("SELECT batch_id FROM outbox WHERE subject = 'epcis'")))
                .containsExactlyInAnyOrderElementsOf(texts(Sql.of("SELECT batch_id FROM epcis_anchor")));
    }

    private static List<String> texts(Sql query) {
        return TestSessions.readOnly(BRAND.organisation.id(), query::texts);
    }

    private static JsonObject killedAndSentAgain(TestEpcis sender, List<JsonObject> events, int place)
            throws Exception {
        Crash crash = new Crash(place, WRITERS);
        crash.during(() -> sender.post(document(events)));
        for (int round = 0; round < PLACES && !crash.hasHappened(); round++) {
            crash.during(APPLICATION::advanceEpcis);
            APPLICATION.the(OutboxSender.class).round(BRAND.organisation.id());
            APPLICATION.certify();
            APPLICATION.the(Projector.class).round();
        }
        assertThat(crash.hasHappened()).as("place %d is reached", place).isTrue();
        return sender.ended(sender.post(document(events)));
    }

    @Test
    void theChoreFinishesACaptureThatNobodySendsAgain() throws Exception {
        String box = newSscc();
        new Crash(1, WRITERS)
                .during(() -> MAKER.post(document(rightEvents(0, box))))
                .expect(500);
        APPLICATION.clock().move(Duration.ofSeconds(20));
        APPLICATION.upkeep();
        APPLICATION.settle();
        assertDoneOnce(0, box);
    }
}
