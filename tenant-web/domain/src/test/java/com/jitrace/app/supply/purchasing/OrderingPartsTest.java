package com.jitrace.app.supply.purchasing;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.THICK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.governance.Authorising;
import com.jitrace.app.governance.ShowingPartners;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.Notifications;
import com.jitrace.app.supply.decision.Reason;
import com.jitrace.app.supply.gate.Sampling;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.purchasing.OrderingParts.Outcome;
import com.jitrace.app.supply.quality.AnsweringClaims;
import com.jitrace.app.supply.quality.Claim;
import com.jitrace.app.supply.quality.FaultDescription;
import com.jitrace.app.supply.quality.GivingNotices;
import com.jitrace.app.supply.quality.HandlingNotices;
import com.jitrace.app.supply.quality.SendingClaims;
import com.jitrace.app.supply.quality.Severity;
import com.jitrace.app.supply.receiving.HoldingParts;
import com.jitrace.app.supply.receiving.OverridingDecisions;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.chain.entry.Act;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OrderingPartsTest {
    private final TestWorks works = new TestWorks(10);
    private final LocalDate today =
            LocalDate.ofInstant(works.application.clock().instant(), ZoneOffset.UTC);

    private PartOrder.Key key(String number) {
        return new PartOrder.Key(works.supplierParty, works.seal, number);
    }

    private Outcome order(String number, int pieces, int inDays) {
        return works.admin(OrderingParts.class, it -> it.order(key(number), pieces, today.plusDays(inDays)));
    }

    @Test
    @Tag("mysql")
    void acceptedPartsFillTheOrderThatIsDueFirstAndBothSidesSeeWhereThingsStand() {
        assertThat(List.of(
                        order("B", 2, 5),
                        order("A", 2, -1),
                        order("C", 3, 9),
                        order("A", 1, 1),
                        order("", 1, 1),
                        order("D", 0, 1),
                        order("D", 1, -2)))
                .containsExactly(
                        Outcome.DONE,
                        Outcome.DONE,
                        Outcome.DONE,
                        Outcome.NUMBER_TAKEN,
                        Outcome.NUMBER,
                        Outcome.PIECES,
                        Outcome.DAY);
        assertThat(works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                        .getFirst()
                        .late())
                .isEqualTo(2);
        works.supplier(OrderingParts.class, it -> it.promise(key("C"), today.plusDays(12)));
        assertThat(works.admin(OrderingParts.class, OrderingParts::placed))
                .filteredOn(PartOrder::isPromisedLate)
                .extracting(PartOrder::key)
                .containsExactly(key("C"));
        assertThat(works.admin(Notifications.class, Notifications::unseen))
                .extracting(Notification::kind)
                .contains("part.promised-late");
        works.register(0, 8, "L-7", GOOD);
        works.register(9, 9, "", THICK);
        works.ship(0, 9);
        String gate = works.gate(Sampling.NOTHING);
        IntStream.of(0, 1, 2, 3, 9).forEach(index -> works.scan(gate, works.code(index)));
        works.clerk(HoldingParts.class, it -> it.hold(PartHold.Target.ofItems(works.ref, 3, 4), "suspect"));
        works.settle();
        assertThat(works.supplier(OrderingParts.class, OrderingParts::received).stream()
                        .map(one -> one.key().number() + " " + one.state() + " " + one.inTime()))
                .containsOnly("A DELIVERED 0", "B DELIVERED 2", "C CONFIRMED 0");
        SupplyFigures figures = works.as(Role.AUDITOR, SupplierRatingQueries.class, SupplierRatingQueries::all)
                .getFirst();
        assertThat(figures.pieces()).isEqualTo(new SupplyFigures.Whereabouts(5, 1, 3, 1, 0, 0, 0));
        assertThat(figures.score()).as("80 for quality, 50 for time").contains(65);
        assertThat(works.supplier(SupplierRatingQueries.class, SupplierRatingQueries::newlyStopped)
                        .getFirst()
                        .held())
                .isEqualTo(2);
        assertThat(Stream.of("A", "C").map(number -> works.admin(OrderingParts.class, it -> it.cancel(key(number)))))
                .containsExactly(Outcome.NOT_OPEN, Outcome.DONE);
        aNoticeIsAnsweredByItsSupplierAndByNoOther();
        assertThat(works.supplier(Notifications.class, Notifications::unseen).stream()
                        .map(Notification::kind))
                .contains("part.ordered", "part.order-cancelled", "quality.claimed");
    }

    @Test
    void aPartThatIsLetInIsNotRefusedAnyMore() {
        works.register(0, 1, "", THICK);
        works.ship(0, 1);
        String gate = works.gate(Sampling.NOTHING);
        IntStream.of(0, 1).forEach(index -> works.scan(gate, works.code(index)));
        assertThat(works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                        .getFirst()
                        .score())
                .contains(0);
        OverridingDecisions.Asked asked = (OverridingDecisions.Asked)
                works.clerk(OverridingDecisions.class, it -> it.askForPart(works.ref + "/0", "it fits"));
        works.admin(TwoPersons.class, it -> it.decide(asked.approvalId(), true));
        works.settle();
        SupplyFigures figures = works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                .getFirst();
        assertThat(figures.score()).contains(50);
        List<SupplierRatingQueries.RefusedPiece> refused = works.admin(
                SupplierRatingQueries.class, supplierRatingQueries -> supplierRatingQueries.refused(figures.key()));
        assertThat(refused)
                .extracting(
                        SupplierRatingQueries.RefusedPiece::ref,
                        SupplierRatingQueries.RefusedPiece::index,
                        SupplierRatingQueries.RefusedPiece::reason)
                .containsExactly(tuple(works.ref, 1, Reason.OUT_OF_TOLERANCE));
    }

    private void aNoticeIsAnsweredByItsSupplierAndByNoOther() {
        String notice = ((GivingNotices.Given) works.admin(
                        GivingNotices.class,
                        it -> it.give("L-7", new FaultDescription("leaks", "find the cause", Severity.CRITICAL))))
                .id();
        assertThat(Stream.of(0, 7, 7).map(days -> works.admin(SendingClaims.class, it -> it.send(notice, days))))
                .containsExactly(
                        SendingClaims.Outcome.DAYS, SendingClaims.Outcome.SENT, SendingClaims.Outcome.NO_SUPPLIER);
        String id = claim(notice).id();
        order("E", 1, 1);
        TestOrganisation.partner(works.application, "Rival", works.maker).as(Role.SUPPLIER, () -> {
            AnsweringClaims claims = works.application.the(AnsweringClaims.class);
            OrderingParts orders = works.application.the(OrderingParts.class);
            assertThat(claims.read(id)).isEmpty();
            assertThat(claims.answer(id, false, "not ours")).isEqualTo(AnsweringClaims.Outcome.NOT_OPEN);
            assertThat(orders.promise(key("E"), today)).isEqualTo(Outcome.NOT_OPEN);
            assertThat(List.of(
                            claims.all(),
                            orders.received(),
                            works.application.the(SupplierRatingQueries.class).stopped()))
                    .allMatch(List::isEmpty);
            return true;
        });
        assertThat(claim(notice).state()).isEqualTo(Claim.State.SENT);
        assertThat(works.supplier(AnsweringClaims.class, it -> it.read(id))
                        .orElseThrow()
                        .items())
                .isEqualTo(works.ref + "/0-8");
        assertThat(claim(notice).state()).isEqualTo(Claim.State.READ);
        works.supplier(AnsweringClaims.class, it -> it.answer(id, true, "a worn mould"));
        works.supplier(AnsweringClaims.class, it -> it.answer(id, false, "on second thought"));
        assertThat(claim(notice).state()).isEqualTo(Claim.State.ACCEPTED);
        assertThat(works.admin(SendingClaims.class, SendingClaims::standings).get(notice))
                .extracting(SendingClaims.Standing::state)
                .containsExactly(Claim.State.ACCEPTED);
        works.admin(HandlingNotices.class, it -> it.close(notice, "replaced"));
        assertThat(works.supplier(AnsweringClaims.class, AnsweringClaims::all)
                        .getFirst()
                        .state())
                .isEqualTo(Claim.State.SETTLED);
    }

    private Claim claim(String notice) {
        return works.admin(SendingClaims.class, it -> it.of(notice)).getFirst();
    }

    @Test
    void partsThatComeThroughADistributorCountTowardsTheirMakersOrder() {
        TestOrganisation dealer = TestOrganisation.partner(works.application, "Parts trade", works.maker);
        String party = dealer.party(works.maker);
        long now = works.application.clock().millis();
        works.admin(
                Authorising.class,
                it -> it.authorise(
                        party,
                        new Authorising.Scope(
                                Set.of(Act.RECEIVE, Act.SHIP),
                                Set.of("*"),
                                Set.of("*"),
                                now,
                                now + Duration.ofDays(1).toMillis())));
        works.admin(ShowingPartners.class, it -> it.show(works.supplierParty, Set.of(party)));
        assertThat(works.supplier(Notifications.class, Notifications::unseen))
                .extracting(Notification::kind)
                .contains("part.ready");
        order("A", 1, 5);
        works.register(0, 0, "L-7", GOOD);
        works.settle();
        Selection seal = new Selection.Range(works.ref, 0, 0);
        works.recorded(
                works.supplier(RecordingMovements.class, it -> it.record(new ShipGoods(seal, party, TestWorks.PLACE))));
        for (MovementCommand step : List.of(
                new ReceiveGoods(seal, TestWorks.PLACE), new ShipGoods(seal, works.makerParty, TestWorks.PLACE))) {
            works.recorded(dealer.as(
                    Role.DISTRIBUTOR,
                    () -> works.application.the(RecordingMovements.class).record(step)));
        }
        assertThat(works.scan(works.gate(Sampling.NOTHING), works.code(0))).isEqualTo("ACCEPT");
        works.settle();
        assertThat(works.admin(OrderingParts.class, OrderingParts::placed))
                .singleElement()
                .matches(order -> !order.isOpen());
    }
}
