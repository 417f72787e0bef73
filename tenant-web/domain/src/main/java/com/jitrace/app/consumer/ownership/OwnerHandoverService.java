package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * Brings an owner's offer and a taker's acceptance together. The acceptance names the offer's content and not its signature, so the owner can sign
 * last, and a copied link gives nothing. Only a present is signed at once.
 */
@ApplicationScoped
public class OwnerHandoverService {
    static final Duration OPEN_MAX = Duration.ofDays(91);

    /** Keys and signatures in base64; all three are "" while no taker is ready. */
    public record Acceptance(String key, String byInvite, String byTaker) {}

    /** @param sig the owner's signature of a present, else "" */
    public record OpenOffer(String invite, long notAfter, String sig, Acceptance taker) {
        public boolean isPresent() {
            return !sig.isEmpty();
        }
    }

    private final OwnerActSubmitter ownerActSubmitter;
    private final EventPublisher eventPublisher;
    private final OwnerProofLinkRepository ownerProofLinkRepository;
    private final HandoverOfferRepository handoverOfferRepository;

    @Inject
    OwnerHandoverService(
            OwnerActSubmitter ownerActSubmitter,
            EventPublisher eventPublisher,
            OwnerProofLinkRepository ownerProofLinkRepository,
            HandoverOfferRepository handoverOfferRepository) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.eventPublisher = eventPublisher;
        this.ownerProofLinkRepository = ownerProofLinkRepository;
        this.handoverOfferRepository = handoverOfferRepository;
    }

    /**
     * Opens an invitation in place of the item's last one.
     *
     * @param request its subject is the invitation's public key, its end that of the invitation
     * @param presentSig the signature of the offer for a present, else ""
     */
    public OwnerRequestResult<ItemOwnership> invite(OwnableItem item, SignedOwnerRequest request, String presentSig) {
        // the chain lets a stolen item change hands, so that an insurer can take it over; buyers are spared that here
        if (item.isStolen()) {
            return OwnerRequestRefusalReason.STOLEN.answer();
        } else if (!OwnableItem.isKey(request.subject())) {
            return OwnerRequestRefusalReason.SIGNATURE.answer();
        }
        return item.askedBy("offer", request, OPEN_MAX)
                .then(owner -> presentSig.isEmpty()
                        ? OwnerRequestResult.of(owner)
                        : item.signedByOwner(offered(item, request.subject(), request.notAfter()), presentSig))
                .then(owner -> ownerActSubmitter.alone(
                        item,
                        () -> drop(item, owner).then(free -> {
                            handoverOfferRepository.insert(
                                    item.id(), item.sequence(), request.subject(), request.notAfter(), presentSig);
                            return OwnerRequestResult.of(owner);
                        })));
    }

    /** Ends an invitation that is not signed yet. A present ends only by the entry {@code withdraw}. */
    public OwnerRequestResult<ItemOwnership> cancel(OwnableItem item, SignedOwnerRequest request) {
        return item.askedBy("cancel", request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> ownerActSubmitter.alone(item, () -> drop(item, owner)));
    }

    private OwnerRequestResult<ItemOwnership> drop(OwnableItem item, ItemOwnership owner) {
        if (handoverOfferRepository.findOpen(item).filter(OpenOffer::isPresent).isPresent()) {
            return OwnerRequestRefusalReason.PRESENT_OPEN.answer();
        }
        handoverOfferRepository.delete(item.id());
        return OwnerRequestResult.of(owner);
    }

    public OwnerRequestResult<OpenOffer> find(OwnableItem item, String invite) {
        return ownerActSubmitter.read(item, () -> open(item, invite));
    }

    /** The first taker holds the place; a present is handed over at once. Gives the owner sequence after the hand-over. */
    public OwnerRequestResult<Long> accept(OwnableItem item, String invite, Acceptance taker) {
        return ownerActSubmitter.alone(
                item,
                () -> open(item, invite).then(offer -> {
                    if (!isSound(item, offer, taker)) {
                        return OwnerRequestRefusalReason.SIGNATURE.answer();
                    } else if (!offer.taker().key().isEmpty()
                            && !offer.taker().key().equals(taker.key())) {
                        return OwnerRequestRefusalReason.OFFER_TAKEN.answer();
                    }
                    handoverOfferRepository.setTaker(taker, item.id());
                    if (!offer.isPresent()) {
                        eventPublisher.publish(new NextOwnerAcceptedEvent(item.id(), offer.notAfter()));
                    }
                    return offer.isPresent()
                            ? transfer(item, offer, offer.sig(), taker)
                            : OwnerRequestResult.of(item.sequence() + 1);
                }));
    }

    /** The owner's last word, for the taker with this key. */
    public OwnerRequestResult<Long> handOver(OwnableItem item, String invite, String takerKey, String sig) {
        return ownerActSubmitter.alone(
                item,
                () -> open(item, invite)
                        .then(offer ->
                                takerKey.isEmpty() || !offer.taker().key().equals(takerKey)
                                        ? OwnerRequestRefusalReason.OFFER_TAKEN.answer()
                                        : item.signedByOwner(offered(item, invite, offer.notAfter()), sig)
                                                .then(owner -> transfer(item, offer, sig, offer.taker()))));
    }

    private OwnerRequestResult<Long> transfer(OwnableItem item, OpenOffer offer, String sig, Acceptance taker) {
        return ownerActSubmitter
                .carry(
                        item,
                        new OwnerTransferStatement(
                                item.name(),
                                taker.key(),
                                new OwnerTransferStatement.Offer(offer.invite(), offer.notAfter(), sig),
                                new OwnerTransferStatement.Accept(taker.byInvite(), taker.byTaker())))
                .then(sequence -> {
                    // the former owner could not erase their words any more
                    ownerProofLinkRepository.endAll(item);
                    return OwnerRequestResult.of(sequence);
                });
    }

    private static boolean isSound(OwnableItem item, OpenOffer offer, Acceptance taker) {
        if (!OwnableItem.isKey(taker.key())) {
            return false;
        }
        byte[] accepted = DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                item.name(),
                taker.key(),
                Hash.over(offered(item, offer.invite(), offer.notAfter())).hex()));
        return OwnableItem.isSigned(offer.invite(), accepted, taker.byInvite())
                && OwnableItem.isSigned(taker.key(), accepted, taker.byTaker());
    }

    private static byte[] offered(OwnableItem item, String invite, long notAfter) {
        return DomainSeparationTag.OFFER.before(
                OwnerTransferStatement.Offer.signed(item.chain(), invite, item.name(), notAfter, item.sequence()));
    }

    private OwnerRequestResult<OpenOffer> open(OwnableItem item, String invite) {
        return handoverOfferRepository
                .findOpen(item)
                .filter(offer -> offer.invite().equals(invite))
                .map(OwnerRequestResult::of)
                .orElseGet(OwnerRequestRefusalReason.OFFER_ENDED::answer);
    }
}
