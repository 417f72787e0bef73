package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.FirstOwnerClaimService;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerActSubmitter;
import com.jitrace.app.consumer.ownership.OwnerClaimRightRepository;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The consumers' side of a dispute: a buyer opens and follows it, and the holder of the registration answers. */
@ApplicationScoped
public class DisputeService {
    static final int WORDS_CHARACTERS_MAX = 1_000;
    static final int OPEN_CASES_AN_ITEM_MAX = 5;

    private final OwnerActSubmitter ownerActSubmitter;
    private final FirstOwnerClaimService firstOwnerClaimService;
    private final EventPublisher eventPublisher;
    private final IdGenerator idGenerator;
    private final OwnerDisputeRepository ownerDisputeRepository;
    private final OwnerClaimRightRepository ownerClaimRightRepository;

    @Inject
    DisputeService(
            OwnerActSubmitter ownerActSubmitter,
            FirstOwnerClaimService firstOwnerClaimService,
            EventPublisher eventPublisher,
            IdGenerator idGenerator,
            OwnerDisputeRepository ownerDisputeRepository,
            OwnerClaimRightRepository ownerClaimRightRepository) {
        this.ownerActSubmitter = ownerActSubmitter;
        this.firstOwnerClaimService = firstOwnerClaimService;
        this.eventPublisher = eventPublisher;
        this.idGenerator = idGenerator;
        this.ownerDisputeRepository = ownerDisputeRepository;
        this.ownerClaimRightRepository = ownerClaimRightRepository;
    }

    /** "I bought this new". It changes nothing in public, because any former owner knows the hidden code too. */
    public OwnerRequestResult<DisputeCase.Outcome> open(OwnableItem item, String hiddenCode, String key, String words) {
        if (!fit(words)) {
            return OwnerRequestRefusalReason.WORDS.answer();
        } else if (!OwnableItem.isKey(key)) {
            return OwnerRequestRefusalReason.SIGNATURE.answer();
        } else if (item.verdict().state() == VerdictState.RETIRED) {
            return OwnerRequestRefusalReason.BRAND_RETIRED.answer();
        }
        firstOwnerClaimService.noteIfUnreleased(item, hiddenCode);
        return firstOwnerClaimService
                .checkHiddenCode(item, hiddenCode)
                .then(known -> ownerActSubmitter.alone(item, () -> store(item, key, words.strip())));
    }

    private OwnerRequestResult<DisputeCase.Outcome> store(OwnableItem item, String key, String words) {
        Optional<DisputeCase.Outcome> running =
                outcome(item, key).filter(outcome -> outcome != DisputeCase.Outcome.DECLINED);
        if (running.isPresent()) {
            return OwnerRequestResult.of(running.get());
        } else if (ownerDisputeRepository.openOf(item.id()).size() >= OPEN_CASES_AN_ITEM_MAX) {
            return OwnerRequestRefusalReason.TOO_OFTEN.answer();
        }
        String id = idGenerator.next();
        openCase(id, item, key, words);
        eventPublisher.publish(new DisputeOpenedEvent(
                id, item.issued().ref().value(), item.issued().index()));
        return OwnerRequestResult.of(DisputeCase.Outcome.OPEN);
    }

    public OwnerRequestResult<DisputeCase.Outcome> follow(OwnableItem item, String key) {
        return ownerActSubmitter
                .read(item, () -> outcome(item, key))
                .map(OwnerRequestResult::of)
                .orElseGet(OwnerRequestRefusalReason.NOTHING_TO_DO::answer);
    }

    /** Erases the buyer's words. The case stays for the brand to close, because it may have marked the registration. */
    public void eraseWords(OwnableItem item, String key) {
        ownerActSubmitter.alone(item, () -> {
            ofBuyer(item, key).ifPresent(DisputeCase::eraseBuyerWords);
            return true;
        });
    }

    /** @param request its subject is the holder's answer, which replaces an earlier one */
    public OwnerRequestResult<ItemOwnership> answer(OwnableItem item, SignedOwnerRequest request) {
        if (!fit(request.subject())) {
            return OwnerRequestRefusalReason.WORDS.answer();
        }
        return item.askedBy("dispute", request, SignedOwnerRequest.VALID_MAX)
                .then(owner -> ownerActSubmitter.alone(item, () -> {
                    if (owner.registration().disputedAt().isEmpty()) {
                        return OwnerRequestRefusalReason.NOTHING_TO_DO.answer();
                    }
                    // a restore from a backup can lose the case, while the chain keeps the mark
                    if (ownerDisputeRepository.openOf(item.id()).isEmpty()) {
                        openCase(idGenerator.next(), item, "", "");
                    }
                    ownerDisputeRepository
                            .openOf(item.id())
                            .forEach(dispute -> dispute.answer(request.subject().strip()));
                    return OwnerRequestResult.of(owner);
                }));
    }

    private void openCase(String id, OwnableItem item, String buyerKey, String words) {
        ownerDisputeRepository.open(id, item, buyerKey, words);
        ownerClaimRightRepository.noteCodeKnown(item);
    }

    /** An acceptance that was used, or replaced by another, is over. */
    private Optional<DisputeCase.Outcome> outcome(OwnableItem item, String key) {
        return ofBuyer(item, key)
                .map(DisputeCase::getDecision)
                .filter(outcome ->
                        outcome != DisputeCase.Outcome.ACCEPTED || ownerClaimRightRepository.isGranted(item, key));
    }

    private Optional<DisputeCase> ofBuyer(OwnableItem item, String key) {
        return ownerDisputeRepository.ofBuyer(item.id(), AsciiColumn.searchValue(key));
    }

    private static boolean fit(String words) {
        return !words.isBlank() && words.length() <= WORDS_CHARACTERS_MAX;
    }
}
