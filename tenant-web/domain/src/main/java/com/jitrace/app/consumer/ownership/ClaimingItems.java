package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Claim;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Tag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Gives an item its first owner: the person who knows its hidden code. */
@ApplicationScoped
public class ClaimingItems {
    private final OwnerRelay relay;
    private final CodeLookup codes;
    private final Commitments commitments;
    private final Events events;

    @Inject
    ClaimingItems(OwnerRelay relay, CodeLookup codes, Commitments commitments, Events events) {
        this.relay = relay;
        this.codes = codes;
        this.commitments = commitments;
        this.events = events;
    }

    /** Why no claim of this item can succeed. A recall is no reason: the owner is the one whom it must reach. */
    public static Optional<OwnerRefusal> obstacle(Verdict verdict) {
        if (verdict.owner().isPresent()) {
            return Optional.of(OwnerRefusal.ALREADY_OWNED);
        } else if (verdict.state() == State.RETIRED) {
            return Optional.of(OwnerRefusal.BRAND_RETIRED);
        }
        return Set.of(ItemState.RELEASED, ItemState.SOLD)
                        .contains(verdict.standing().status())
                ? Optional.empty()
                : Optional.of(OwnerRefusal.NOT_FOR_SALE);
    }

    /** Changes nothing; the caller limits wrong attempts. */
    public OwnerAnswer<OwnableItem> checkHiddenCode(OwnableItem item, String typed) {
        return relay.read(item, session -> codes.isHiddenCode(session, item.issued(), typed))
                ? OwnerAnswer.of(item)
                : OwnerRefusal.HIDDEN_CODE.answer();
    }

    /**
     * Gives the owner sequence that the item has once the claim is final.
     *
     * @param purchase needed and used only if no shop recorded the sale
     */
    public OwnerAnswer<Long> claim(
            OwnableItem item, String hiddenCode, String key, String sig, Optional<Purchase> purchase) {
        if (item.verdict().owner().filter(owner -> owner.key().equals(key)).isPresent()) {
            return OwnerAnswer.of(item.sequence());
        }
        boolean sold = item.verdict().standing().status().equals(ItemState.SOLD);
        Optional<OwnerRefusal> obstacle = obstacle(item.verdict())
                .or(() -> sold
                        ? Optional.empty()
                        : purchase.map(said -> said.fault(item)).orElse(Optional.of(OwnerRefusal.PLACE)));
        if (obstacle.isPresent()) {
            return obstacle.get().answer();
        } else if (!OwnableItem.isKey(key)
                || !OwnableItem.isSigned(
                        key, Tag.CLAIM.before(Claim.signed(item.chain(), item.name(), key, item.sequence())), sig)) {
            return OwnerRefusal.SIGNATURE.answer();
        }
        Claim claim = new Claim(item.name(), Optional.empty(), key, sig);
        return checkHiddenCode(item, hiddenCode)
                .then(known -> relay.alone(
                        item,
                        session -> relay.carry(
                                session,
                                item,
                                claim,
                                () -> sold
                                        ? List.of(claim)
                                        : withPurchase(session, item, purchase.orElseThrow(), claim))));
    }

    /** The statements for an item whose sale no shop recorded. The brand hears of it if the place does not fit. */
    private List<Statement> withPurchase(Session session, OwnableItem item, Purchase purchase, Claim claim) {
        RegisteredFarAway.of(item.checked(), item.sequence(), purchase.region())
                .ifPresent(far -> events.publish(session, far));
        return List.of(observed(session, item, purchase), claim);
    }

    /** A claim has no place. An observation in the same batch has one, and each released validator accepts it. */
    private Observe observed(Session session, OwnableItem item, Purchase purchase) {
        String opening = commitments.createCommitment(
                session,
                CanonicalJson.EMPTY
                        .with("city", purchase.city())
                        .with("day", purchase.day().toString()));
        Place place = new Place(purchase.region().substring(0, 2), purchase.region(), Optional.of(opening));
        return new Observe(
                Goods.items(item.issued().ref(), Ranges.ofIndices(item.issued().index())),
                "purchase",
                Details.none().withPlace(place));
    }
}
