package com.jitrace.app.consumer.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A person with a key for one item, who signs as the app does. */
public record TestOwner(String code, SecretKey secret) {
    static final TestApplication APPLICATION = TestApplication.running();
    static final TestChannel BAGS = TestChannel.of("Field bag");
    static final OwnerHandoverService HANDING = APPLICATION.the(OwnerHandoverService.class);
    private static final AtomicInteger ITEMS = new AtomicInteger();
    private static final AtomicInteger KEYS = new AtomicInteger();

    static TestOwner of(String code) {
        return new TestOwner(
                code,
                SecretKey.ofSeed(
                        ByteBuffer.allocate(32).putInt(KEYS.incrementAndGet()).array()));
    }

    /** Before a released item that no other test uses. */
    static TestOwner buyer() {
        return of(BAGS.code(ITEMS.getAndIncrement()));
    }

    public static TestOwner withAnItem() {
        TestOwner owner = buyer();
        done(owner.claim());
        return owner;
    }

    /** Another key for the same item. */
    public TestOwner another() {
        return of(code);
    }

    /** The value of a granted request, once all is final. */
    public static <T> T done(OwnerRequestResult<T> answer) {
        assertThat(answer).isInstanceOf(OwnerRequestResult.Granted.class);
        APPLICATION.settle();
        return ((OwnerRequestResult.Granted<T>) answer).value();
    }

    public OwnableItem item() {
        return APPLICATION.the(OwnableItemFinder.class).find(code).orElseThrow();
    }

    String key() {
        return secret.publicKey().base64();
    }

    boolean owns() {
        return item().verdict().owner().map(ItemOwnership::key).equals(Optional.of(key()));
    }

    String sign(byte[] message) {
        return Base64.getEncoder().encodeToString(secret.sign(message));
    }

    /** Call it as the seller. */
    OwnerRequestResult<PurchaseReceiptCodeService.ReceiptCode> receiptCode() {
        return APPLICATION.the(PurchaseReceiptCodeService.class).issue(code, "");
    }

    OwnerRequestResult<Long> claimByReceipt(OwnerRequestResult<PurchaseReceiptCodeService.ReceiptCode> receipt) {
        return claim(done(receipt).url().reveal().replaceFirst(".*/", ""), "Hamburg");
    }

    OwnerRequestResult<Long> claim() {
        return claim(HiddenCodes.of(item().issued()), "Hamburg");
    }

    OwnerRequestResult<Long> claim(String hiddenCode, String city) {
        return claim(hiddenCode, "DE-HH", city);
    }

    OwnerRequestResult<Long> claim(String hiddenCode, String region, String city) {
        OwnableItem item = item();
        return APPLICATION
                .the(FirstOwnerClaimService.class)
                .claim(
                        item,
                        hiddenCode,
                        key(),
                        sign(DomainSeparationTag.CLAIM.before(
                                OwnerClaimStatement.signed(item.chain(), item.name(), key(), item.sequence()))),
                        Optional.of(new PurchaseDetails(region, city, LocalDate.now(APPLICATION.clock()))));
    }

    public OwnerRequestResult<Long> say(OwnerSignedStatement.Kind kind) {
        OwnableItem item = item();
        return APPLICATION
                .the(OwnerLostStolenService.class)
                .flag(
                        item,
                        kind,
                        sign(DomainSeparationTag.OWNER.before(
                                OwnerSignedStatement.signed(item.chain(), kind, item.name(), item.sequence()))));
    }

    public SignedOwnerRequest request(String act, String subject) {
        OwnableItem item = item();
        long end = item.now() + SignedOwnerRequest.VALID_MAX.toMillis();
        String signed = new SignedOwnerRequest(subject, end, "")
                .signed(
                        act,
                        item.chain(),
                        item.name(),
                        item.verdict().owner().orElseThrow().since().entry());
        return new SignedOwnerRequest(subject, end, sign(signed.getBytes(StandardCharsets.UTF_8)));
    }

    /** An invitation with all its signatures; the server has seen none of them. */
    record Deal(SignedOwnerRequest request, OwnerTransferStatement transfer) {
        String invite() {
            return request.subject();
        }

        OwnerHandoverService.Acceptance acceptance() {
            return new OwnerHandoverService.Acceptance(
                    transfer.k(),
                    transfer.accept().byInvite(),
                    transfer.accept().byTaker());
        }
    }

    Deal deal(TestOwner invite, TestOwner taker) {
        OwnableItem item = item();
        SignedOwnerRequest request = request("offer", invite.key());
        byte[] offer = DomainSeparationTag.OFFER.before(OwnerTransferStatement.Offer.signed(
                item.chain(), invite.key(), item.name(), request.notAfter(), item.sequence()));
        byte[] accept = DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                item.name(), taker.key(), Hash.over(offer).hex()));
        return new Deal(
                request,
                new OwnerTransferStatement(
                        item.name(),
                        taker.key(),
                        new OwnerTransferStatement.Offer(invite.key(), request.notAfter(), sign(offer)),
                        new OwnerTransferStatement.Accept(invite.sign(accept), taker.sign(accept))));
    }

    public OwnerTransferStatement presentTo(TestOwner taker) {
        Deal deal = deal(another(), taker);
        done(HANDING.invite(item(), deal.request(), deal.transfer().offer().sig()));
        done(HANDING.accept(item(), deal.invite(), deal.acceptance()));
        return deal.transfer();
    }
}
