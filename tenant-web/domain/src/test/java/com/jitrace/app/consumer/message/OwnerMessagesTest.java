package com.jitrace.app.consumer.message;

import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.dispute.DisputeAction;
import com.jitrace.app.consumer.dispute.DisputeDecisionService;
import com.jitrace.app.consumer.message.OwnerMailConfirmationService.MailChoice;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.push.TestPushService;
import com.jitrace.app.consumer.push.TestPushService.Device;
import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.consumer.service.ItemServiceBookEntry;
import com.jitrace.app.consumer.service.ServiceBookService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.RecallScope;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class OwnerMessagesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String SECRET = " " + "5a".repeat(16);

    private final OwnerSubscriptionService ownerSubscriptionService = APPLICATION.the(OwnerSubscriptionService.class);
    private final OwnerMailConfirmationService ownerMailConfirmationService =
            APPLICATION.the(OwnerMailConfirmationService.class);
    private final TestChannel channel = TestChannel.of("Brut");
    private final TestOwner owner = ownerOf(0);
    private final String address = channel.ref() + "@owner.example";

    @AutoClose
    private final TestMessages messages;

    OwnerMessagesTest() throws IOException {
        messages = new TestMessages(channel, new TestPushService(Duration.ZERO));
    }

    @Test
    void aRecallReachesEachSubscribedOwnerOfItsItemsOnce() throws Exception {
        Device one = messages.phoneOf(Language.CHINESE, owner);
        Device collector = messages.phoneOf(Language.ENGLISH, ownerOf(1), ownerOf(2));
        ownerOf(3);
        done(ownerOf(4).say(OwnerSignedStatement.Kind.RENOUNCE));
        Device spared = messages.phoneOf(Language.ENGLISH, ownerOf(10));
        messages.approve(messages.askToRecall(items(0, 9)));
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(4, 0, 0, 3, 0));

        messages.send();
        messages.sendAfter(Duration.ofMinutes(5));

        assertThat(one.take()).singleElement().asString().contains("召回：Brut", "可能爆裂", "#item/" + owner.code());
        assertThat(collector.take()).singleElement().asString().contains("It may burst", "Bring it back", "#items");
        assertThat(spared.take()).isEmpty();
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(4, 3, 0, 0, 0));
        lift(items(2, 3));
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(2, 2, 0, 0, 0));
    }

    @Test
    void aRenewedSubscriptionTakesOverWithoutTheOwnersKey() throws Exception {
        Device earlier = messages.phoneOf(Language.ENGLISH, owner);
        Device renewed = messages.phoneOf(Language.ENGLISH);
        PushAddressRenewalService pushAddressRenewalService = APPLICATION.the(PushAddressRenewalService.class);
        List<BatchRef> batches = List.of(new BatchRef(channel.ref()));
        String withoutSecret = earlier.address().replaceFirst("\\S+$", "A".repeat(22));
        assertThat(done(pushAddressRenewalService.renew(batches, withoutSecret, renewed.address())))
                .isZero();
        assertThat(done(pushAddressRenewalService.renew(batches, earlier.address(), renewed.address())))
                .isOne();

        messages.approve(messages.askToRecall(items(0, 0)));
        messages.send();

        assertThat(renewed.take()).hasSize(1);
        assertThat(earlier.take()).isEmpty();
    }

    @Test
    void aBusyServiceIsTriedAgainAndAnEndedSubscriptionIsErased() throws Exception {
        Device gone = messages.phoneOf(Language.ENGLISH, owner);
        Device busy = messages.phoneOf(Language.ENGLISH, ownerOf(1));
        gone.answer(410);
        busy.answer(503);
        messages.approve(messages.askToRecall(channel.asBrand(() ->
                        APPLICATION.the(RecallService.class).named(TestChannel.LOT, Optional.of(channel.product())))
                .getFirst()));
        messages.send();
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(2, 0, 0, 1, 1));
        assertThat(storedContacts()).isOne();
        busy.answer(201);
        messages.sendAfter(Duration.ofMinutes(1));
        assertThat(busy.take()).hasSize(1);
    }

    @Test
    void whatADeadServerHadTakenIsSentBeforeItsLeaseEndsUnlessTheRecallWasLifted() throws Exception {
        Device phone = messages.phoneOf(Language.ENGLISH, owner);
        Device lifted = messages.phoneOf(Language.ENGLISH, ownerOf(1));
        WebNode dead = new WebNode("d1".repeat(16));
        messages.approve(messages.askToRecall(items(0, 0)));
        APPLICATION.clock().move(Duration.ofSeconds(5));
        messages.approve(messages.askToRecall(items(1, 1)));
        APPLICATION
                .the(Databases.class)
                .inTransaction(
                        channel.brand().id(),
                        () -> APPLICATION
                                .the(OwnerMessageRepository.class)
                                .take(dead, APPLICATION.clock().millis(), Map.of()));
        messages.send();
        assertThat(phone.take()).isEmpty();
        lift(items(1, 1));
        TestHeartbeats.watchDie(dead);
        messages.sendAfter(Duration.ZERO);
        assertThat(phone.take()).hasSize(1);
        assertThat(lifted.take()).isEmpty();
    }

    @Test
    void aSellerHearsOfTheTakerAndOnlyTheBuyerOfTheSellersRequestForANewKey() throws Exception {
        Device seller = messages.phoneOf(Language.ENGLISH, owner);
        OwnerScenes.takerIsReady(owner);
        messages.send();
        assertThat(seller.take()).singleElement().asString().contains("TAKER_READY", "#give/" + owner.code());
        TestOwner next = owner.another();
        owner.presentTo(next);
        assertThat(storedContacts()).isZero();
        Device buyer = messages.phoneOf(Language.ENGLISH, next);

        OwnerScenes.newKeyIsAnnounced(channel, owner.another());
        messages.send();

        assertThat(buyer.take()).singleElement().asString().contains("NEW_KEY", "14 days");
        assertThat(seller.take()).isEmpty();
    }

    @Test
    void theHolderHearsOfADispute() throws Exception {
        Device holder = messages.phoneOf(Language.ENGLISH, owner);
        DisputeDecisionService disputeDecisionService = APPLICATION.the(DisputeDecisionService.class);
        done(channel.asBrand(() -> disputeDecisionService.open(owner.code())));
        String id = channel.asBrand(() -> disputeDecisionService.page(0)).stream()
                .filter(file -> file.item().name().batch().equals(channel.ref()))
                .findFirst()
                .orElseThrow()
                .dispute()
                .getId();
        done(channel.asBrand(() -> disputeDecisionService.decide(id, DisputeAction.MARK)));
        messages.send();
        assertThat(holder.take()).singleElement().asString().contains("DISPUTE");
        APPLICATION.clock().move(Duration.ofDays(14));
        done(channel.asBrand(() -> disputeDecisionService.decide(id, DisputeAction.VOID)));
        assertThat(storedContacts()).as("after the registration was voided").isZero();
    }

    @Test
    void anAddressGetsMailOnlyBetweenItsConfirmationAndItsErasure() throws Exception {
        assertThat(done(giveMail(owner, address + SECRET)).mailConfirmed()).isFalse();
        OwnerScenes.takerIsReady(owner);
        messages.send();
        assertThat(letters()).hasSize(1);
        String token = letters().getFirst().replaceFirst("(?s).*#mail/", "").strip();
        done(ownerMailConfirmationService.answer(token, MailChoice.CONFIRM));
        TestOwner stranger = ownerOf(2);
        assertThat(done(giveMail(ownerOf(1), address + SECRET)).mailConfirmed()).isTrue();

        messages.approve(
                messages.askToRecall(new RecallScope.OfProduct(channel.product().value())));
        messages.send();

        assertThat(letters()).hasSize(2).last().asString().contains("Recall: Brut", "It may burst", "#mail/" + token);
        assertThat(done(giveMail(stranger, address + SECRET.replace('5', '6'))).mailConfirmed())
                .as("given by a stranger")
                .isFalse();
        assertThat(done(ownerMailConfirmationService.answer(token, MailChoice.ERASE)))
                .isEqualTo(2);
        assertThat(ownerMailConfirmationService.answer(token, MailChoice.CONFIRM))
                .isEqualTo(OwnerRequestRefusalReason.MAIL_LINK.answer());
        messages.sendAfter(Duration.ofSeconds(30));
        assertThat(messages.reach().mailed()).isEqualTo(2);
    }

    @Test
    void anOwnerCountsAsReachedOnlyWhenTheMailServerHasAcceptedTheLetter() throws Exception {
        SmtpServer server = APPLICATION.the(SmtpServer.class);
        String closed = "closed." + address;
        confirmMail(owner, address);
        confirmMail(ownerOf(1), closed);
        server.closeMailbox(closed);
        messages.approve(messages.askToRecall(items(0, 1)));
        server.down(true);
        try {
            messages.send();
            messages.sendAfter(Duration.ofSeconds(30));
            assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(2, 0, 0, 2, 0));
        } finally {
            server.down(false);
        }
        messages.sendAfter(Duration.ofMinutes(5));
        messages.sendAfter(Duration.ofMinutes(2));
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(2, 0, 1, 0, 1));
    }

    @Test
    void lettersForWhichTheMailQueueHasNoRoomStayBehindAndHoldUpNoPush() throws Exception {
        confirmMail(owner, address);
        confirmMail(ownerOf(1), "second." + address);
        messages.phoneOf(Language.ENGLISH, ownerOf(2));
        messages.approve(messages.askToRecall(items(0, 2)));
        List<DueOwnerMessage> taken = APPLICATION
                .the(Databases.class)
                .inTransaction(
                        channel.brand().id(),
                        () -> APPLICATION
                                .the(OwnerMessageRepository.class)
                                .take(
                                        APPLICATION.the(WebNode.class),
                                        APPLICATION.clock().millis(),
                                        Map.of(MailLane.RECALL, 1L, MailLane.NEWS, 9L)));
        assertThat(taken)
                .extracting(message -> message.to().medium())
                .containsExactlyInAnyOrder(OwnerContact.Medium.PUSH, OwnerContact.Medium.MAIL);
        messages.sendAfter(Duration.ofMinutes(4));
        messages.sendAfter(Duration.ofMinutes(1));
        assertThat(messages.reach()).isEqualTo(new RecallOwnerCounts(3, 1, 2, 0, 0));
    }

    private void confirmMail(TestOwner who, String mailbox) throws MessagingException, IOException {
        done(giveMail(who, mailbox + SECRET));
        messages.send();
        String letter = APPLICATION.the(SmtpServer.class).plainTextsTo(mailbox).getFirst();
        done(ownerMailConfirmationService.answer(
                letter.replaceFirst("(?s).*#mail/", "").strip(), MailChoice.CONFIRM));
    }

    @Test
    void onlyTheOwnerSubscribesAndAnErasureStopsWhatWaits() throws Exception {
        Device oldest = messages.phoneOf(Language.ENGLISH, owner);
        assertThat(ownerSubscriptionService.addPhone(
                        owner.item(), owner.another().request("push", oldest.address()), Language.ENGLISH))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        assertThat(ownerSubscriptionService.read(owner.item(), owner.another().request("subscriptions", "")))
                .isEqualTo(OwnerRequestRefusalReason.SIGNATURE.answer());
        assertThat(ownerSubscriptionService.addPhone(
                        owner.item(),
                        owner.request("push", oldest.address().replace("//", "//user@")),
                        Language.ENGLISH))
                .isEqualTo(OwnerRequestRefusalReason.PUSH_ADDRESS.answer());
        assertThat(giveMail(owner, "nobody" + SECRET)).isEqualTo(OwnerRequestRefusalReason.MAIL_ADDRESS.answer());
        for (int i = 0; i < OwnerSubscriptionService.PHONES_MAX; i++) {
            messages.phoneOf(Language.ENGLISH, owner);
        }
        assertThat(storedContacts()).isEqualTo(OwnerSubscriptionService.PHONES_MAX);
        OwnerScenes.takerIsReady(owner);

        done(ownerSubscriptionService.erase(owner.item(), owner.request("unsubscribe", "push")));
        messages.send();

        assertThat(storedContacts()).isZero();
        assertThat(messages.service().connections()).isZero();
    }

    @Test
    void newsGoesOnlyToThoseWhoWantItWhenItIsSent() throws Exception {
        TestOwner tired = ownerOf(1);
        TestOwner abroad = ownerOf(2);
        Device willing = messages.phoneOf(Language.ENGLISH, owner);
        List<Device> others = List.of(
                messages.phoneOf(Language.ENGLISH, tired),
                messages.phoneOf(Language.CHINESE, abroad),
                messages.phoneOf(Language.ENGLISH, ownerOf(3)));
        assertThat(sendNews("Harvest")).contains(AfterSalesRefusal.NO_AUDIENCE);
        Stream.of(owner, tired, abroad)
                .forEach(one -> done(ownerSubscriptionService.chooseNews(one.item(), one.request("news", "yes"))));
        assertThat(sendNews("Harvest")).isEmpty();
        assertThat(sendNews("Harvest")).as("a double click").isEmpty();
        done(ownerSubscriptionService.chooseNews(tired.item(), tired.request("news", "no")));
        messages.send();

        assertThat(willing.take()).singleElement().asString().contains("Harvest");
        for (Device other : others) {
            assertThat(other.take()).isEmpty();
        }
        assertThat(done(ownerSubscriptionService.read(owner.item(), owner.request("subscriptions", "")))
                        .received())
                .extracting(OwnerNewsletter::title)
                .containsExactly("Harvest");
        for (int i = 1; i < BrandNewsService.NEWS_A_WEEK_MAX; i++) {
            assertThat(sendNews("Offer " + i)).isEmpty();
        }
        assertThat(sendNews("One more")).contains(AfterSalesRefusal.NEWS_TOO_OFTEN);
        messages.send();
    }

    @Test
    void anOwnerHearsOfServiceAndAStolenItemGetsNone() throws Exception {
        Device phone = messages.phoneOf(Language.ENGLISH, owner);
        Supplier<Optional<AfterSalesRefusal>> repair = () -> APPLICATION
                .the(ServiceBookService.class)
                .write(
                        owner.code(),
                        ItemServiceBookEntry.ServiceKind.REPAIR,
                        LocalDate.now(APPLICATION.clock()),
                        "New cork");
        assertThat(channel.asBrand(repair)).isEmpty();
        messages.send();
        assertThat(phone.take()).singleElement().asString().contains("service book");
        done(owner.say(OwnerSignedStatement.Kind.STOLEN));
        assertThat(channel.asBrand(repair)).contains(AfterSalesRefusal.STOLEN);
    }

    private Optional<AfterSalesRefusal> sendNews(String title) {
        return channel.asBrand(() -> APPLICATION
                .the(BrandNewsService.class)
                .send(new BrandNewsService.NewsDraft(
                        Optional.of(channel.product()),
                        Optional.of(Language.ENGLISH),
                        title,
                        "酒".repeat(BrandNewsService.TEXT_CHARACTERS_MAX))));
    }

    private TestOwner ownerOf(int index) {
        return OwnerScenes.registers(channel.code(index));
    }

    private RecallScope items(int first, int last) {
        return new RecallScope.OfItems(List.of(new BatchItems(channel.ref(), IndexRanges.of(first, last))));
    }

    private void lift(RecallScope scope) {
        messages.approve(
                channel.asBrand(() -> APPLICATION.the(RecallService.class).askToLift(List.of(scope))));
    }

    private OwnerRequestResult<OwnerMessagePreferences> giveMail(TestOwner who, String subject) {
        return ownerSubscriptionService.setMail(who.item(), who.request("mail", subject), Language.ENGLISH);
    }

    private long storedContacts() {
        return TestSessions.readOnly(
                channel.brand().id(),
                Sql.of("SELECT COUNT(*) FROM owner_contact WHERE ref = ?", channel.ref())::number);
    }

    private List<String> letters() throws MessagingException, IOException {
        return APPLICATION.the(SmtpServer.class).plainTextsTo(address);
    }
}
