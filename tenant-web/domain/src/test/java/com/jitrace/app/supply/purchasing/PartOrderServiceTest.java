package com.jitrace.app.supply.purchasing;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.THICK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.governance.PartnerVisibilityService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.purchasing.PartOrderService.Outcome;
import com.jitrace.app.supply.quality.CorrectiveMeasures;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityClaimAnswer;
import com.jitrace.app.supply.quality.QualityClaimAnswerService;
import com.jitrace.app.supply.quality.QualityClaimService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService;
import com.jitrace.app.supply.quality.QualityNoticeService;
import com.jitrace.app.supply.receiving.GateOverrideService;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.chain.entry.AuthorisableAct;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartOrderServiceTest {
    private final TestWorks works = new TestWorks(10);
    private final LocalDate today =
            LocalDate.ofInstant(works.application.clock().instant(), ZoneOffset.UTC);

    private PartOrder.Key key(String number) {
        return new PartOrder.Key(works.supplierParty, works.seal, number);
    }

    private Outcome order(String number, int pieces, int inDays) {
        return works.admin(PartOrderService.class, it -> it.order(key(number), pieces, today.plusDays(inDays)));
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
        works.supplier(PartOrderService.class, it -> it.promise(key("C"), today.plusDays(12)));
        assertThat(works.admin(PartOrderService.class, PartOrderService::placed))
                .filteredOn(PartOrder::isPromisedLate)
                .extracting(PartOrder::key)
                .containsExactly(key("C"));
        assertThat(works.admin(UserNotificationReader.class, UserNotificationReader::unseen))
                .extracting(Notification::kind)
                .contains("part.promised-late");
        works.register(0, 8, "L-7", GOOD);
        works.register(9, 9, "", THICK);
        works.ship(0, 9);
        String gate = works.gate(SamplingPlan.NOTHING);
        IntStream.of(0, 1, 2, 3, 9).forEach(index -> works.scan(gate, works.code(index)));
        works.clerk(
                PartHoldService.class,
                partHoldService -> partHoldService.hold(PartHold.Target.ofItems(works.ref, 3, 4), "suspect"));
        works.settle();
        assertThat(works.supplier(PartOrderService.class, PartOrderService::received).stream()
                        .map(one -> one.key().number() + " " + one.state() + " " + one.inTime()))
                .containsOnly("A DELIVERED 0", "B DELIVERED 2", "C CONFIRMED 0");
        SupplierRatingFigures figures = works.as(Role.AUDITOR, SupplierRatingQueries.class, SupplierRatingQueries::all)
                .getFirst();
        assertThat(figures.pieces()).isEqualTo(new SupplierRatingFigures.Whereabouts(5, 1, 3, 1, 0, 0, 0));
        assertThat(figures.score())
                .as("80 for quality, 50 for time, less two held pieces in ten")
                .contains(52);
        assertThat(works.supplier(SupplierRatingQueries.class, SupplierRatingQueries::newlyStopped)
                        .getFirst()
                        .held())
                .isEqualTo(2);
        assertThat(Stream.of("A", "C").map(number -> works.admin(PartOrderService.class, it -> it.cancel(key(number)))))
                .containsExactly(Outcome.NOT_OPEN, Outcome.DONE);
        aNoticeIsAnsweredByItsSupplierAndByNoOther();
        assertThat(works.supplier(UserNotificationReader.class, UserNotificationReader::unseen).stream()
                        .map(Notification::kind))
                .contains("part.ordered", "part.order-cancelled", "quality.claimed");
    }

    @Test
    void aPartThatIsLetInIsNotRefusedAnyMore() {
        works.register(0, 1, "", THICK);
        works.ship(0, 1);
        String gate = works.gate(SamplingPlan.NOTHING);
        IntStream.of(0, 1).forEach(index -> works.scan(gate, works.code(index)));
        assertThat(works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                        .getFirst()
                        .score())
                .contains(0);
        GateOverrideService.Asked asked = (GateOverrideService.Asked) works.clerk(
                GateOverrideService.class,
                gateOverrideService -> gateOverrideService.askForPart(works.ref + "/0", "it fits"));
        works.admin(ApprovalService.class, approvalService -> approvalService.decide(asked.approvalId(), true));
        works.settle();
        SupplierRatingFigures figures = works.admin(SupplierRatingQueries.class, SupplierRatingQueries::all)
                .getFirst();
        assertThat(figures.score()).contains(50);
        List<SupplierRatingQueries.RefusedPiece> refused = works.admin(
                SupplierRatingQueries.class, supplierRatingQueries -> supplierRatingQueries.refused(figures.key()));
        assertThat(refused)
                .extracting(
                        piece -> piece.ref().value(),
                        SupplierRatingQueries.RefusedPiece::index,
                        SupplierRatingQueries.RefusedPiece::reason)
                .containsExactly(tuple(works.ref.value(), 1, GateRefusalReason.OUT_OF_TOLERANCE));
    }

    private void aNoticeIsAnsweredByItsSupplierAndByNoOther() {
        String notice = ((QualityNoticeService.Given) works.admin(
                        QualityNoticeService.class,
                        qualityNoticeService -> qualityNoticeService.give(
                                "L-7", new DefectAndRemedyText("leaks", "find the cause", FaultSeverity.CRITICAL))))
                .id();
        assertThat(Stream.of(0, 7, 7)
                        .map(days -> works.admin(
                                QualityClaimService.class,
                                qualityClaimService -> qualityClaimService.send(notice, days))))
                .containsExactly(
                        QualityClaimService.Outcome.DAYS,
                        QualityClaimService.Outcome.SENT,
                        QualityClaimService.Outcome.NO_SUPPLIER);
        String id = claim(notice).id();
        order("E", 1, 1);
        TestOrganisation.partner(works.application, "Rival", works.maker).as(Role.SUPPLIER, () -> {
            QualityClaimAnswerService claims = works.application.the(QualityClaimAnswerService.class);
            PartOrderService orders = works.application.the(PartOrderService.class);
            assertThat(claims.read(id)).isEmpty();
            assertThat(claims.answer(id, answer(false, "not ours"))).isEqualTo(QualityClaimAnswer.Outcome.NOT_OPEN);
            assertThat(orders.promise(key("E"), today)).isEqualTo(Outcome.NOT_OPEN);
            assertThat(List.of(
                            claims.all(),
                            orders.received(),
                            works.application.the(SupplierRatingQueries.class).stopped()))
                    .allMatch(List::isEmpty);
            return true;
        });
        assertThat(claim(notice).state()).isEqualTo(QualityClaimView.State.SENT);
        assertThat(works.supplier(QualityClaimAnswerService.class, it -> it.read(id))
                        .orElseThrow()
                        .items())
                .isEqualTo(works.ref + "/0-8");
        assertThat(claim(notice).state()).isEqualTo(QualityClaimView.State.READ);
        works.supplier(QualityClaimAnswerService.class, it -> it.answer(id, answer(true, "a worn mould")));
        works.supplier(QualityClaimAnswerService.class, it -> it.answer(id, answer(false, "on second thought")));
        assertThat(claim(notice).state()).isEqualTo(QualityClaimView.State.ACCEPTED);
        assertThat(works.admin(QualityClaimService.class, QualityClaimService::standings)
                        .get(notice))
                .extracting(QualityClaimService.Standing::state)
                .containsExactly(QualityClaimView.State.ACCEPTED);
        works.admin(
                QualityNoticeHandlingService.class,
                qualityNoticeHandlingService -> qualityNoticeHandlingService.close(notice, "replaced"));
        assertThat(works.supplier(QualityClaimAnswerService.class, QualityClaimAnswerService::all)
                        .getFirst()
                        .state())
                .isEqualTo(QualityClaimView.State.SETTLED);
    }

    private QualityClaimView claim(String notice) {
        return works.admin(QualityClaimService.class, qualityClaimService -> qualityClaimService.of(notice))
                .getFirst();
    }

    @Test
    void partsThatComeThroughADistributorCountTowardsTheirMakersOrder() {
        TestOrganisation dealer = TestOrganisation.partner(works.application, "Parts trade", works.maker);
        PartyId party = dealer.party(works.maker);
        long now = works.application.clock().millis();
        works.admin(
                AuthorisationService.class,
                authorisationService -> authorisationService.authorise(
                        party,
                        new AuthorisationService.Scope(
                                Set.of(AuthorisableAct.RECEIVE, AuthorisableAct.SHIP),
                                Set.of("*"),
                                Set.of("*"),
                                now,
                                now + Duration.ofDays(1).toMillis())));
        works.admin(
                PartnerVisibilityService.class,
                partnerVisibilityService -> partnerVisibilityService.show(works.supplierParty, Set.of(party.value())));
        assertThat(works.supplier(UserNotificationReader.class, UserNotificationReader::unseen))
                .extracting(Notification::kind)
                .contains("part.ready");
        order("A", 1, 5);
        works.register(0, 0, "L-7", GOOD);
        works.settle();
        GoodsSelection seal = new GoodsSelection.Range(works.ref, 0, 0);
        works.recorded(works.supplier(
                MovementService.class,
                movementService -> movementService.record(new ShipGoodsCommand(seal, party, TestWorks.PLACE))));
        for (MovementCommand step : List.of(
                new ReceiveGoodsCommand(seal, TestWorks.PLACE),
                new ShipGoodsCommand(seal, works.makerParty, TestWorks.PLACE))) {
            works.recorded(dealer.as(
                    Role.DISTRIBUTOR,
                    () -> works.application.the(MovementService.class).record(step)));
        }
        assertThat(works.scan(works.gate(SamplingPlan.NOTHING), works.code(0))).isEqualTo("ACCEPT");
        works.settle();
        assertThat(works.admin(PartOrderService.class, PartOrderService::placed))
                .singleElement()
                .matches(order -> !order.isOpen());
    }

    private static QualityClaimAnswer answer(boolean accepted, String words) {
        return new QualityClaimAnswer(accepted, words, CorrectiveMeasures.NONE, Optional.empty());
    }
}
