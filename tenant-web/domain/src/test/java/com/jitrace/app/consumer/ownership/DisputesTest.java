package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.dispute.DisputeAction;
import com.jitrace.app.consumer.dispute.DisputeCase;
import com.jitrace.app.consumer.dispute.DisputeDecisionService;
import com.jitrace.app.consumer.dispute.DisputeService;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.OwnerSignedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Honest buyers meet copied labels, shop assistants and former owners. Each test has a bottle on a shelf in Hamburg. */
class DisputesTest {
    private static final TestChannel WINE = inHamburg();
    private static final AtomicInteger ITEMS = new AtomicInteger();
    private static final DisputeService DISPUTING = APPLICATION.the(DisputeService.class);
    private static final DisputeDecisionService DECIDING = APPLICATION.the(DisputeDecisionService.class);

    private final TestOwner buyer = TestOwner.of(WINE.code(ITEMS.getAndIncrement()));
    private final TestOwner cheat = buyer.another();
    private final GoodsSelection bottle = new GoodsSelection.Codes(List.of(buyer.code()));

    private static TestChannel inHamburg() {
        TestChannel made = TestChannel.of("Disputed wine");
        TestOrganisation shop = TestOrganisation.partner(APPLICATION, "Quay shop", made.brand());
        long now = APPLICATION.clock().millis();
        AuthorisationService.Scope scope = new AuthorisationService.Scope(
                Set.of(AuthorisableAct.RECEIVE, AuthorisableAct.SELL, AuthorisableAct.RETURN),
                Set.of(made.product().value()),
                Set.of("DE-HH"),
                now,
                now + Duration.ofDays(365).toMillis());
        made.asBrand(() -> APPLICATION.the(AuthorisationService.class).authorise(shop.party(made.brand()), scope));
        APPLICATION.settle();
        TestChannel channel = new TestChannel(made.brand(), shop, made.product(), made.ref());
        channel.ship(channel.items(0, 19));
        channel.receive(channel.items(0, 19));
        return channel;
    }

    @Test
    void aCopiedLabelGetsNoCertificateAndTheTrueBottleIsSoldToItsBuyer() {
        assertThat(cheat.claim(hiddenCode(cheat), "CN-SH", ""))
                .isEqualTo(OwnerRequestRefusalReason.CONTRADICTS_RECORD.answer());
        assertThat(alerts(buyer)).containsExactly(AlertKind.FAR_REGISTRATION);
        assertThat(buyer.item().verdict().state()).isEqualTo(VerdictState.OPEN);

        WINE.sell(bottle);
        assertThat(cheat.claim()).isEqualTo(OwnerRequestRefusalReason.CODE_KNOWN.answer());
        done(buyer.claimByReceipt(WINE.asShop(buyer::receiptCode)));

        assertThat(buyer.owns()).isTrue();
        assertThat(wording().aboutTheSale())
                .contains("A shop recorded a sale before this registration. That does not show who the buyer was.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRegistrationAfterACheckFromFarAwayAlertsTheBrand(boolean justSold) {
        if (justSold) {
            WINE.sell(bottle);
        }
        APPLICATION
                .the(VerdictService.class)
                .check(
                        Optional.empty(),
                        cheat.code(),
                        CheckLocation.named("CN-SH"),
                        new CheckVisitorData("192.0.2.9", "Mozilla/5.0", true));
        APPLICATION.deliverEvents();

        done(cheat.claim());

        assertThat(alerts(buyer)).containsExactly(AlertKind.FAR_CHECK_REGISTRATION);
    }

    @Test
    void anAssistantWhoRegisteredFirstAndReportsATheftLosesTheBottleToItsBuyer() {
        done(cheat.claim());
        String id = open(buyer);
        assertThat(decide(id, DisputeAction.MARK)).isEqualTo(OwnerRequestResult.of(DisputeAction.MARK));
        assertThat(decide(id, DisputeAction.MARK))
                .as("a double click")
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
        APPLICATION.settle();
        done(cheat.say(OwnerSignedStatement.Kind.STOLEN));

        assertThat(wording().headline()).isEqualTo("Who owns this item is disputed.");
        assertThat(wording().notes())
                .anyMatch(note -> note.startsWith("The brand disputes this registration and may void it"));
        assertThat(decide(id, DisputeAction.VOID)).isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());

        APPLICATION.clock().move(Duration.ofDays(14));
        done(decide(id, DisputeAction.VOID));
        assertThat(cheat.claim()).isEqualTo(OwnerRequestRefusalReason.CODE_KNOWN.answer());
        done(decide(id, DisputeAction.ACCEPT));
        WINE.sell(bottle);
        assertThat(cheat.claim("", "Hamburg")).isEqualTo(OwnerRequestRefusalReason.HIDDEN_CODE.answer());
        done(buyer.claim("", "Hamburg"));

        assertThat(buyer.owns()).isTrue();
        assertThat(buyer.item().verdict().state()).isEqualTo(VerdictState.SOLD);
        assertThat(wording().notes()).noneMatch(note -> note.contains("disputes"));
        done(buyer.say(OwnerSignedStatement.Kind.RENOUNCE));
        assertThat(buyer.claim("", "Hamburg"))
                .as("the permission is used up")
                .isEqualTo(OwnerRequestRefusalReason.HIDDEN_CODE.answer());
        takeBack();
    }

    @Test
    void anOwnerWhomASaleBacksAnswersAndKeepsTheBottle() {
        WINE.sell(bottle);
        done(buyer.claim());
        String id = open(cheat);
        assertThat(wording().notes()).noneMatch(note -> note.contains("disputes"));
        done(decide(id, DisputeAction.MARK));
        assertThat(DISPUTING.answer(buyer.item(), cheat.request("dispute", "I admit it")))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        done(DISPUTING.answer(buyer.item(), buyer.request("dispute", "Receipt 18")));
        assertThat(onFile(cheat).getHolderWords()).isEqualTo("Receipt 18");
        assertThat(buyer.item().verdict().owner().orElseThrow().registration().voidableFrom())
                .isEmpty();

        done(decide(id, DisputeAction.UPHOLD));
        done(decide(id, DisputeAction.DECLINE));

        assertThat(buyer.owns()).isTrue();
        assertThat(onFile(cheat).getHolderWords() + onFile(cheat).getBuyerWords())
                .isEmpty();
        assertThat(done(DISPUTING.follow(cheat.item(), cheat.key()))).isEqualTo(DisputeCase.Outcome.DECLINED);
    }

    @Test
    void aFormerOwnerCannotRegisterAReturnedBottleFromHome() {
        WINE.sell(bottle);
        OwnerRequestResult<PurchaseReceiptCodeService.ReceiptCode> oldReceipt = WINE.asShop(cheat::receiptCode);
        takeBack();
        assertThat(wording().notes()).anyMatch(note -> note.startsWith("An earlier holder may know"));
        assertThat(cheat.claim()).isEqualTo(OwnerRequestRefusalReason.CODE_KNOWN.answer());
        WINE.sell(bottle);
        assertThat(cheat.claimByReceipt(oldReceipt)).isEqualTo(OwnerRequestRefusalReason.RECEIPT_ENDED.answer());

        done(buyer.claimByReceipt(WINE.asShop(buyer::receiptCode)));
        assertThat(buyer.owns()).isTrue();
    }

    @Test
    void onlyTheSellerGetsAReceiptCodeAndItKeepsOthersWithTheHiddenCodeOut() {
        assertThat(WINE.asShop(buyer::receiptCode)).isEqualTo(OwnerRequestRefusalReason.NOT_JUST_SOLD.answer());
        WINE.sell(bottle);
        assertThat(WINE.asBrand(buyer::receiptCode)).isEqualTo(OwnerRequestRefusalReason.NOT_JUST_SOLD.answer());
        done(WINE.asShop(buyer::receiptCode));
        assertThat(cheat.claim()).isEqualTo(OwnerRequestRefusalReason.RECEIPT_NEEDED.answer());

        APPLICATION.clock().move(Duration.ofMinutes(31));
        assertThat(WINE.asShop(buyer::receiptCode)).isEqualTo(OwnerRequestRefusalReason.NOT_JUST_SOLD.answer());
    }

    @Test
    void theBrandLetsTheBuyerOfDivertedGoodsRegister() {
        assertThat(buyer.claim(hiddenCode(buyer), "CN-SH", ""))
                .isEqualTo(OwnerRequestRefusalReason.CONTRADICTS_RECORD.answer());
        done(decide(open(buyer), DisputeAction.ACCEPT));
        done(buyer.claim("", "CN-SH", ""));

        assertThat(buyer.item().verdict().sale().map(Verdict.Sale::region)).contains("CN-SH");
        assertThat(wording().backing().orElseThrow()).contains("Only the buyer’s word");
    }

    @Test
    void theHiddenCodeOfAnUnreleasedItemAlertsTheBrand() {
        TestOwner early = TestOwner.of(WINE.code(90));
        assertThat(early.claim(hiddenCode(buyer), "Hamburg"))
                .isEqualTo(OwnerRequestRefusalReason.NOT_FOR_SALE.answer());
        assertThat(alerts(early)).isEmpty();
        assertThat(decide(open(early), DisputeAction.ACCEPT))
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
        assertThat(alerts(early)).containsExactly(AlertKind.UNRELEASED_REGISTRATION);
    }

    @Test
    void aDisputeNeedsTheHiddenCodeOrTheItemsOwnBrand() {
        done(cheat.claim());
        assertThat(DISPUTING.open(buyer.item(), "0000000000000", buyer.key(), "Mine"))
                .isEqualTo(OwnerRequestRefusalReason.HIDDEN_CODE.answer());
        TestOrganisation rival = TestOrganisation.brand(APPLICATION, "Rival estate");
        assertThat(rival.as(Role.BRAND_ADMIN, () -> DECIDING.open(buyer.code())))
                .isEqualTo(OwnerRequestRefusalReason.UNKNOWN_CODE.answer());
        long before = WINE.asBrand(DECIDING::countOpen);
        done(WINE.asBrand(() -> DECIDING.open(buyer.code())));
        assertThat(WINE.asBrand(DECIDING::countOpen)).isEqualTo(before + 1);

        String id = open(buyer);
        assertThat(rival.as(Role.BRAND_ADMIN, () -> DECIDING.decide(id, DisputeAction.MARK)))
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
        DISPUTING.eraseWords(buyer.item(), buyer.key());
        assertThat(onFile(buyer).getBuyerWords()).isEmpty();
    }

    private void takeBack() {
        TestChannel.certified(WINE.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReturnGoodsCommand(bottle, Optional.of(TestChannel.HAMBURG)))));
    }

    private VerdictWording wording() {
        return new VerdictWording(buyer.item().verdict(), Texts.in(Language.ENGLISH));
    }

    private static String hiddenCode(TestOwner person) {
        return HiddenCodes.of(person.item().issued());
    }

    private static String open(TestOwner person) {
        done(DISPUTING.open(person.item(), hiddenCode(person), person.key(), "Receipt 17"));
        return onFile(person).getId();
    }

    private static DisputeCase onFile(TestOwner person) {
        return WINE.asBrand(() -> DECIDING.page(0)).stream()
                .map(DisputeDecisionService.DisputeFile::dispute)
                .filter(one -> one.getBuyerKey().equals(Optional.of(person.key())))
                .findFirst()
                .orElseThrow();
    }

    private static OwnerRequestResult<DisputeAction> decide(String id, DisputeAction step) {
        return WINE.asBrand(() -> DECIDING.decide(id, step));
    }

    private static List<AlertKind> alerts(TestOwner person) {
        APPLICATION.settle();
        int index = person.item().issued().index();
        return APPLICATION
                .the(Databases.class)
                .inTransaction(
                        WINE.brand().id(),
                        () -> TestApplication.running()
                                .the(AlertRepository.class)
                                .ofItem(new BatchRef(WINE.ref()), index))
                .stream()
                .map(alert -> alert.finding().kind())
                .toList();
    }
}
