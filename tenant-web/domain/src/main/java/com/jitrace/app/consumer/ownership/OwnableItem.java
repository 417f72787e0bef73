package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.signing.PublicKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An issued item as the record shows it now.
 *
 * @param checked the item with its way, as its checks are counted
 * @param chain id of the chain, which each signature names
 * @param brandParty the party that carries the owner's statements
 */
public record OwnableItem(Verdict verdict, IssuedItem issued, CheckedItem checked, String chain, PartyId brandParty) {
    private static final Pattern SIGNATURE = Pattern.compile("[A-Za-z0-9+/]{85}[AQgw]==");

    public ItemReference name() {
        return new ItemReference(issued.ref().value(), issued.index());
    }

    /** The name as it appears in tables and signed texts. */
    public String id() {
        return name().toString();
    }

    /** See {@link Verdict#seenIn}. */
    public OwnableItem seenIn(String browserSecret) {
        return new OwnableItem(verdict.seenIn(browserSecret), issued, checked, chain, brandParty);
    }

    public long now() {
        return verdict.record().checkedAt();
    }

    public long sequence() {
        return ItemOwnership.sequence(verdict.events());
    }

    public boolean isStolen() {
        return verdict.owner().filter(ItemOwnership::stolen).isPresent();
    }

    /** The shop's entry by which the item is sold now. */
    public Optional<ItemJourneyStep> recordedSale() {
        return verdict.events().reversed().stream()
                .filter(event -> event.act().equals("sell"))
                .findFirst()
                .filter(sale -> verdict.sale().isPresent() && !verdict.isSoldByBuyersWord());
    }

    /** Whether a partner ever took it back that had not sold it. Later steps do not change that, because they need only its number. */
    boolean hadForeignReturn() {
        return verdict.events().stream()
                .anyMatch(event -> event.act().equals("return")
                        && !event.author().equals(brandParty)
                        && !event.author().equals(event.prior().custodian()));
    }

    /** Whether the owner whom this entry made still has the item. */
    public boolean isOwnedSince(String entry) {
        return verdict.owner()
                .filter(owner -> owner.since().entry().equals(entry))
                .isPresent();
    }

    OwnerRequestResult<ItemOwnership> owner() {
        return verdict.owner().map(OwnerRequestResult::of).orElseGet(OwnerRequestRefusalReason.NO_OWNER::answer);
    }

    /** The owner, if the request is the owner's, is for this act, and ends within the given time. */
    public OwnerRequestResult<ItemOwnership> askedBy(String act, SignedOwnerRequest request, Duration validMax) {
        if (!isTimely(request, validMax)) {
            return OwnerRequestRefusalReason.TIME.answer();
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(request.subject())) {
            return OwnerRequestRefusalReason.WORDS.answer();
        }
        return owner().then(owner -> signedByOwner(
                request.signed(act, chain, name(), owner.since().entry()).getBytes(StandardCharsets.UTF_8),
                request.sig()));
    }

    /** The claim whose key has signed this request, whoever owns the item now. */
    OwnerRequestResult<ItemJourneyStep> askedByBuyer(String act, SignedOwnerRequest request) {
        if (!isTimely(request, SignedOwnerRequest.VALID_MAX)) {
            return OwnerRequestRefusalReason.TIME.answer();
        }
        byte[] message = request.signed(act, chain, name(), "").getBytes(StandardCharsets.UTF_8);
        return ItemOwnership.lastClaim(verdict.events(), key -> isSigned(key, message, request.sig()))
                .map(OwnerRequestResult::of)
                .orElseGet(OwnerRequestRefusalReason.NOTHING_TO_DO::answer);
    }

    private boolean isTimely(SignedOwnerRequest request, Duration validMax) {
        return now() <= request.notAfter() && request.notAfter() <= now() + validMax.toMillis();
    }

    OwnerRequestResult<ItemOwnership> signedByOwner(byte[] message, String sig) {
        return owner().then(owner -> isSigned(owner.key(), message, sig)
                ? OwnerRequestResult.of(owner)
                : OwnerRequestRefusalReason.SIGNATURE.answer());
    }

    public static boolean isKey(String key) {
        return PublicKey.ofBase64(key).filter(read -> read.base64().equals(key)).isPresent();
    }

    /** The validators check again; checking here keeps what they would refuse out of the brand's outbox. */
    static boolean isSigned(String key, byte[] message, String sig) {
        return isKey(key)
                && SIGNATURE.matcher(sig).matches()
                && PublicKey.ofBase64(key)
                        .orElseThrow()
                        .verifies(message, Base64.getDecoder().decode(sig));
    }
}
