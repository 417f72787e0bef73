package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirstOwnerClaimServiceTest {
    private final TestOwner buyer = TestOwner.buyer();

    @Test
    void aClaimGivesTheSamePublicLineAsAShopsSale() {
        TestOwner inAShop = TestOwner.buyer();
        TestChannel.certified(BAGS.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new SellGoodsCommand(only(inAShop), new PlaceInput("DE-HH", "Hamburg")))));
        done(inAShop.claim());
        done(buyer.claim());

        assertThat(buyer.item().verdict().sale())
                .isPresent()
                .isEqualTo(inAShop.item().verdict().sale());
        assertThat(APPLICATION
                        .the(VerdictService.class)
                        .verifyToProve(Optional.empty(), buyer.code(), CheckLocation.named("US-NY"))
                        .verdict()
                        .state())
                .isEqualTo(VerdictState.SOLD);
        assertThat(BAGS.asBrand(() -> APPLICATION
                        .the(MovementService.class)
                        .record(new SellGoodsCommand(only(buyer), TestChannel.LYON))))
                .isInstanceOf(RecordingResult.NotRecorded.class);
    }

    @Test
    void aShopIsToldAtOnceThatAnOwnedItemCannotBeTakenBack() {
        done(buyer.claim());
        assertThat(BAGS.asBrand(() -> APPLICATION
                        .the(MovementService.class)
                        .record(new ReturnGoodsCommand(only(buyer), Optional.empty()))))
                .isInstanceOfSatisfying(
                        RecordingResult.NotRecorded.class,
                        not -> assertThat(not.refusals())
                                .extracting(MovementRefusal::code)
                                .containsExactly("capture.owned"));
    }

    @Test
    void anItemThatItsOwnerGaveUpIsTakenBackSoldAndClaimedAgain() {
        MovementService movementService = APPLICATION.the(MovementService.class);
        BAGS.ship(only(buyer));
        done(buyer.claim());
        OwnableItem owned = buyer.item();
        String sig = buyer.sign(DomainSeparationTag.OWNER.before(
                OwnerSignedStatement.signed(owned.chain(), OwnerSignedStatement.Kind.RENOUNCE, owned.name(), 1)));
        assertThat(new OwnerLostStolenService(APPLICATION.the(OwnerActSubmitter.class), ChainRulesVersion.FIRST)
                        .flag(owned, OwnerSignedStatement.Kind.RENOUNCE, sig))
                .as("released validators never see the new entry")
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());

        done(buyer.say(OwnerSignedStatement.Kind.RENOUNCE));
        assertThat(buyer.item().verdict().owner()).isEmpty();
        TestChannel.certified(
                BAGS.asBrand(() -> movementService.record(new ReturnGoodsCommand(only(buyer), Optional.empty()))));
        TestChannel.certified(
                BAGS.asBrand(() -> movementService.record(new SellGoodsCommand(only(buyer), TestChannel.LYON))));
        TestOwner next = buyer.another();
        done(next.claimByReceipt(BAGS.asBrand(next::receiptCode)));
        assertThat(next.owns()).isTrue();
        assertThat(next.item().verdict().sale().map(Verdict.Sale::region)).contains("FR-ARA");
        assertThat(BAGS.asBrand(() -> movementService.record(new ReturnGoodsCommand(only(next), Optional.empty()))))
                .isInstanceOf(RecordingResult.NotRecorded.class);
    }

    private static GoodsSelection only(TestOwner person) {
        return new GoodsSelection.Codes(List.of(person.code()));
    }

    @Test
    void aWrongHiddenCodeANameAsCityAndAnUnreleasedItemAreRefused() {
        assertThat(buyer.claim(HiddenCodes.of(TestOwner.buyer().item().issued()), ""))
                .isEqualTo(OwnerRequestRefusalReason.HIDDEN_CODE.answer());
        assertThat(buyer.claim(HiddenCodes.of(buyer.item().issued()), "call me at home"))
                .isEqualTo(OwnerRequestRefusalReason.PLACE.answer());
        assertThat(new TestOwner(BAGS.code(99), buyer.secret()).claim())
                .isEqualTo(OwnerRequestRefusalReason.NOT_FOR_SALE.answer());
        assertThat(buyer.item().verdict().record().waiting()).isEmpty();
    }

    @Test
    void aHundredClaimsAtOnceHaveOneOwner() throws Exception {
        List<TestOwner> all = Stream.generate(buyer::another).limit(100).toList();
        try (ExecutorService phones = Executors.newFixedThreadPool(all.size())) {
            assertThat(phones.invokeAll(all.stream()
                            .<Callable<OwnerRequestResult<Long>>>map(one -> one::claim)
                            .toList()))
                    .extracting(Future::get)
                    .filteredOn(OwnerRequestResult.Granted.class::isInstance)
                    .hasSize(1);
        }
        APPLICATION.settle();
        assertThat(all)
                .extracting(TestOwner::key)
                .containsOnlyOnce(buyer.item().verdict().owner().orElseThrow().key());
        assertThat(buyer.claim()).isEqualTo(OwnerRequestRefusalReason.ALREADY_OWNED.answer());
    }

    @Test
    void theSameClaimAgainIsAnsweredAsBefore() {
        assertThat(buyer.claim()).isEqualTo(buyer.claim()).isEqualTo(OwnerRequestResult.of(1L));
        APPLICATION.settle();
        assertThat(done(buyer.claim())).isEqualTo(1);
        assertThat(buyer.item().verdict().events())
                .extracting(ItemJourneyStep::act)
                .containsExactly("release", "observe", "claim");
    }

    @Test
    void theHiddenCodeOfAnItemThatWasTakenBackIsNotEnough() {
        MovementService movementService = APPLICATION.the(MovementService.class);
        TestChannel.certified(
                BAGS.asBrand(() -> movementService.record(new SellGoodsCommand(only(buyer), TestChannel.LYON))));
        TestChannel.certified(
                BAGS.asBrand(() -> movementService.record(new ReturnGoodsCommand(only(buyer), Optional.empty()))));
        BAGS.ship(only(buyer));
        assertThat(buyer.claim()).isEqualTo(OwnerRequestRefusalReason.CODE_KNOWN.answer());
    }

    @Test
    void onlyTheOwnerErasesTheCityAndTheRegionStays() {
        done(buyer.claim());
        OwnerTextEraser ownerTextEraser = APPLICATION.the(OwnerTextEraser.class);
        assertThat(ownerTextEraser.erase(buyer.item(), buyer.another().request("erase", "")))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        assertThat(ownerTextEraser.erase(buyer.item(), buyer.request("cancel", "")))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        done(ownerTextEraser.erase(buyer.item(), buyer.request("erase", "")));
        assertThat(buyer.item().verdict().sale().orElseThrow())
                .extracting(Verdict.Sale::city, Verdict.Sale::region)
                .containsExactly("", "DE-HH");
    }

    @Test
    void eachRefusalHasItsSentence() {
        assertThat(OwnerRequestRefusalReason.values())
                .allMatch(reason -> Texts.in(Language.ENGLISH).has("m.refused." + reason));
    }

    @Test
    void theBuyerErasesTheCityAfterHandingTheItemOn() {
        done(buyer.claim());
        buyer.presentTo(buyer.another());
        assertThat(erasePurchase(buyer.another())).isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
        assertThat(buyer.item().verdict().sale().orElseThrow().city()).isEqualTo("Hamburg");
        done(erasePurchase(buyer));
        assertThat(buyer.item().verdict().sale().orElseThrow().city()).isEmpty();
    }

    private static OwnerRequestResult<Integer> erasePurchase(TestOwner signer) {
        OwnableItem item = signer.item();
        String signed =
                new SignedOwnerRequest("purchase", item.now(), "").signed("erase", item.chain(), item.name(), "");
        return APPLICATION
                .the(OwnerTextEraser.class)
                .erase(
                        item,
                        new SignedOwnerRequest(
                                "purchase", item.now(), signer.sign(signed.getBytes(StandardCharsets.UTF_8))));
    }
}
