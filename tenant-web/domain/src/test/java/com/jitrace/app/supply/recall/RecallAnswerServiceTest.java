package com.jitrace.app.supply.recall;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.GoodsReclaimService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.entry.RecallScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecallAnswerServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final RecallAnswerService recallAnswerService = APPLICATION.the(RecallAnswerService.class);
    private final RecallService recallService = APPLICATION.the(RecallService.class);
    private final TestChannel wine = TestChannel.of("Recalled wine");

    private RecallService.Published recalled(RecallScope scope) {
        RecallService.Asked asked = (RecallService.Asked)
                wine.asBrand(() -> recallService.ask(List.of(scope), new RecallNotice("Glass", "Bring it back")));
        assertThat(wine.asBrand(recallService::waiting))
                .extracting(RecallService.Requested::kind)
                .containsExactly("recall");
        SignedInUser second = new SignedInUser(
                "2".repeat(32), wine.brand().id().value(), "Second", "Estate", Set.of(Role.BRAND_ADMIN));
        APPLICATION.as(second, () -> APPLICATION.the(ApprovalService.class).decide(asked.approvalId(), true));
        APPLICATION.settle();
        assertThat(wine.asBrand(recallService::waiting)).isEmpty();
        return wine.asBrand(recallService::published).getFirst();
    }

    @Test
    void aHolderIsAskedAboutItsShareAndNoOtherCanAnswerForIt() {
        wine.ship(wine.items(0, 9));
        wine.receive(wine.items(0, 9));
        RecallScope scope = new RecallScope.OfItems(
                new GoodsSelection.OfRanges(List.of(wine.items(0, 1), wine.items(8, 19))).items());
        RecallService.Published recall = recalled(scope);
        PartyId party = wine.shop().party(wine.brand());
        TestOrganisation other = TestChannel.authorised("Bystander");

        assertThat(recall.scope()).as("what lifting it names").isEqualTo(scope);
        assertThat(wine.asShop(recallAnswerService::questions))
                .filteredOn(question -> question.recall() == recall.id())
                .extracting(RecallAnswerService.HolderQuestion::items)
                .containsExactly(4L);
        assertThat(other.as(Role.DISTRIBUTOR, recallAnswerService::questions)).isEmpty();
        for (String named : List.of(party.value(), other.party(wine.brand()).value())) {
            assertThat(other.as(
                            Role.DISTRIBUTOR,
                            () -> recallAnswerService.answer(
                                    new PartyId(named), recall.id(), RecallProgress.Answer.BACK)))
                    .isFalse();
        }
        assertThat(wine.asShop(() -> recallAnswerService.answer(party, recall.id(), RecallProgress.Answer.HELD)))
                .isTrue();
        assertThat(wine.asBrand(() -> recallAnswerService.progress(recall.id()))
                        .orElseThrow()
                        .answers())
                .isEqualTo(Map.of(
                        party,
                        new RecallProgress.Reply(
                                RecallProgress.Answer.HELD,
                                4,
                                APPLICATION.clock().millis(),
                                0)));
    }

    @Test
    void itemsThatArriveAfterAnAnswerNeedAnotherAlthoughMoreHaveLeft() {
        wine.ship(wine.items(0, 7));
        wine.receive(wine.items(0, 5));
        RecallService.Published recall = recalled(new RecallScope.OfBatch(wine.ref()));
        PartyId party = wine.shop().party(wine.brand());
        APPLICATION.clock().move(Duration.ofSeconds(10));
        wine.asShop(() -> recallAnswerService.answer(party, recall.id(), RecallProgress.Answer.BACK));
        APPLICATION.clock().move(Duration.ofSeconds(10));
        TestChannel.certified(wine.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ShipGoodsCommand(wine.items(0, 5), wine.brand().party(wine.brand()), Optional.empty()))));
        TestChannel.certified(wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReceiveGoodsCommand(wine.items(0, 5), Optional.of(TestChannel.LYON)))));

        wine.receive(wine.items(6, 7));

        assertThat(wine.asShop(recallAnswerService::questions))
                .filteredOn(question -> question.recall() == recall.id())
                .map(question ->
                        question.items() + " " + question.reply().orElseThrow().unanswered(question.items()))
                .containsExactly("2 2");
    }

    @Test
    void aHolderAnswersForItemsThatTheBrandHasOrderedBack() {
        wine.ship(wine.items(0, 6));
        wine.receive(wine.items(0, 6));
        RecallService.Published recall = recalled(new RecallScope.OfBatch(wine.ref()));
        PartyId party = wine.shop().party(wine.brand());
        PartyId brand = wine.brand().party(wine.brand());

        wine.brand()
                .as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION.the(GoodsReclaimService.class).reclaim(Set.of(party), brand));
        APPLICATION.settle();

        RecallImpact effect = wine.asBrand(() -> recallAnswerService.progress(recall.id()))
                .orElseThrow()
                .effect();
        assertThat(effect.onTheWay()).isEqualTo(7);
        assertThat(effect.answeredFor(Set.of(brand))).containsEntry(party.value(), 7L);
        assertThat(effect.expectedByPartners(Set.of(brand))).isEmpty();
        assertThat(wine.asShop(recallAnswerService::questions))
                .filteredOn(question -> question.recall() == recall.id())
                .extracting(RecallAnswerService.HolderQuestion::items)
                .containsExactly(7L);
    }
}
