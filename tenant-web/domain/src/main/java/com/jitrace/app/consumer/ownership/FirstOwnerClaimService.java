package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Gives an item its first owner: the person who has its hidden code, the code on the shop's receipt, or the brand's permission. */
@ApplicationScoped
public class FirstOwnerClaimService {
    private static final Pattern RECEIPT_CODE = Pattern.compile("[0-9a-f]{32}");

    private final OwnerActSubmitter ownerActSubmitter;
    private final CodeLookup codes;
    private final CommitmentFactory commitmentFactory;
    private final EventPublisher eventPublisher;
    private final OwnerClaimRightRepository ownerClaimRightRepository;
    private final CheckHistoryRepository checkHistoryRepository;
    private final DeliveryStateQueries deliveryStateQueries;

    @Inject
    FirstOwnerClaimService(
            OwnerActSubmitter ownerActSubmitter,
            CodeLookup codes,
            CommitmentFactory commitmentFactory,
            EventPublisher eventPublisher,
            OwnerClaimRightRepository ownerClaimRightRepository,
            CheckHistoryRepository checkHistoryRepository,
            DeliveryStateQueries deliveryStateQueries) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.codes = codes;
        this.commitmentFactory = commitmentFactory;
        this.eventPublisher = eventPublisher;
        this.ownerClaimRightRepository = ownerClaimRightRepository;
        this.checkHistoryRepository = checkHistoryRepository;
        this.deliveryStateQueries = deliveryStateQueries;
    }

    /** Why no claim of this item can succeed. A recall is no reason: the owner is the one whom it must reach. */
    public static Optional<OwnerRequestRefusalReason> obstacle(Verdict verdict) {
        if (verdict.owner().isPresent()) {
            return Optional.of(OwnerRequestRefusalReason.ALREADY_OWNED);
        } else if (verdict.state() == VerdictState.RETIRED) {
            return Optional.of(OwnerRequestRefusalReason.BRAND_RETIRED);
        }
        return Set.of(ItemState.RELEASED, ItemState.SOLD)
                        .contains(verdict.standing().status())
                ? Optional.empty()
                : Optional.of(OwnerRequestRefusalReason.NOT_FOR_SALE);
    }

    /** Changes nothing; the caller limits wrong attempts. */
    public OwnerRequestResult<OwnableItem> checkHiddenCode(OwnableItem item, String typed) {
        return ownerActSubmitter.read(item, () -> codes.isHiddenCode(item.issued(), typed))
                ? OwnerRequestResult.of(item)
                : OwnerRequestRefusalReason.HIDDEN_CODE.answer();
    }

    /**
     * Gives the owner sequence that the item has once the claim is final.
     *
     * @param secret the hidden code or a receipt code; not needed by a key that the brand has accepted
     * @param purchase needed and used only if no shop recorded the sale
     */
    public OwnerRequestResult<Long> claim(
            OwnableItem item, String secret, String key, String sig, Optional<PurchaseDetails> purchase) {
        if (item.verdict().owner().filter(owner -> owner.key().equals(key)).isPresent()) {
            return OwnerRequestResult.of(item.sequence());
        }
        boolean sold = item.verdict().standing().status().equals(ItemState.SOLD);
        Optional<OwnerRequestRefusalReason> obstacle = obstacle(item.verdict())
                .or(() -> sold
                        ? Optional.empty()
                        : purchase.map(said -> said.fault(item)).orElse(Optional.of(OwnerRequestRefusalReason.PLACE)));
        if (obstacle.isPresent()) {
            noteIfUnreleased(item, secret);
            return obstacle.get().answer();
        } else if (!OwnableItem.isKey(key)
                || !OwnableItem.isSigned(
                        key,
                        DomainSeparationTag.CLAIM.before(
                                OwnerClaimStatement.signed(item.chain(), item.name(), key, item.sequence())),
                        sig)) {
            return OwnerRequestRefusalReason.SIGNATURE.answer();
        }
        OwnerClaimStatement claim = new OwnerClaimStatement(item.name(), Optional.empty(), key, sig);
        Optional<PurchaseDetails> buyersWord = purchase.filter(said -> !sold);
        return ownerActSubmitter.alone(
                item,
                () -> refusal(item, secret, key, buyersWord)
                        .map(OwnerRequestRefusalReason::<Long>answer)
                        .orElseGet(() -> ownerActSubmitter.carry(
                                item,
                                claim,
                                () -> buyersWord
                                        .map(said -> List.<Statement>of(observed(item, said), claim))
                                        .orElse(List.of(claim)))));
    }

    /** A registration that contradicts the record stays off the chain, so that the item on record can still be shipped and sold. */
    private Optional<OwnerRequestRefusalReason> refusal(
            OwnableItem item, String secret, String key, Optional<PurchaseDetails> buyersWord) {
        if (ownerClaimRightRepository.isGranted(item, key) || ownerClaimRightRepository.isReceipt(item, secret)) {
            return Optional.empty();
        } else if (RECEIPT_CODE.matcher(secret).matches()) {
            return Optional.of(OwnerRequestRefusalReason.RECEIPT_ENDED);
        } else if (!codes.isHiddenCode(item.issued(), secret)) {
            return Optional.of(OwnerRequestRefusalReason.HIDDEN_CODE);
        }
        Optional<SuspiciousOwnerClaimEvent> contradiction = buyersWord.flatMap(
                said -> SuspiciousOwnerClaimEvent.of(item.checked(), item.sequence(), said.region()));
        contradiction.ifPresent(far -> eventPublisher.publish(far));
        if (contradiction
                .filter(far -> far.missing() || isPlaceKnown(item.checked().way()))
                .isPresent()) {
            ownerClaimRightRepository.noteCodeKnown(item);
            return Optional.of(OwnerRequestRefusalReason.CONTRADICTS_RECORD);
        }
        Optional<OwnerRequestRefusalReason> refusal = againstHiddenCode(item);
        if (refusal.isEmpty() && contradiction.isEmpty()) {
            ClaimedAfterDistantCheckEvent.of(
                            item,
                            checkHistoryRepository.of(
                                    item.issued().ref(), item.issued().index(), item.now()))
                    .ifPresent(registered -> eventPublisher.publish(registered));
        }
        return refusal;
    }

    /** Why the right hidden code is not enough. */
    private Optional<OwnerRequestRefusalReason> againstHiddenCode(OwnableItem item) {
        if (ownerClaimRightRepository.needsReceipt(item)) {
            return Optional.of(OwnerRequestRefusalReason.RECEIPT_NEEDED);
        }
        return item.verdict().isHiddenCodeKnown() || ownerClaimRightRepository.isCodeKnown(item)
                ? Optional.of(OwnerRequestRefusalReason.CODE_KNOWN)
                : Optional.empty();
    }

    /** A brand without markets, or a partner that records nothing, may have sent the item anywhere. Distance then only alerts the brand. */
    private boolean isPlaceKnown(ItemExpectedLocation way) {
        return !way.territory().isEmpty()
                && deliveryStateQueries.silentAmong(List.of(way.holder())).isEmpty();
    }

    /** Alerts the brand if this is the hidden code of an item that it has not released. */
    public void noteIfUnreleased(OwnableItem item, String typed) {
        if (item.verdict().state() == VerdictState.NOT_RELEASED
                && checkHiddenCode(item, typed) instanceof OwnerRequestResult.Granted) {
            ownerActSubmitter.alone(item, () -> {
                ownerClaimRightRepository.noteCodeKnown(item);
                eventPublisher.publish(new UnreleasedItemClaimAttemptedEvent(
                        item.issued().ref().value(),
                        item.issued().index(),
                        item.issued().productId().value()));
                return true;
            });
        }
    }

    /** A claim has no place. An observation in the same batch has one, and each released validator accepts it. */
    private ObserveStatement observed(OwnableItem item, PurchaseDetails purchase) {
        String opening = commitmentFactory.createCommitment(CanonicalJson.EMPTY
                .with("city", purchase.publicCity().orElseThrow())
                .with("day", purchase.day().toString()));
        EventPlace place = new EventPlace(purchase.region().substring(0, 2), purchase.region(), Optional.of(opening));
        return new ObserveStatement(
                EventGoods.items(
                        item.issued().ref().value(),
                        IndexRanges.ofIndices(item.issued().index())),
                "purchase",
                EventDetails.none().withPlace(place));
    }
}
