package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.ClaimingItems;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.OwnerRefusal;
import com.jitrace.app.consumer.ownership.OwnerRelay;
import com.jitrace.app.consumer.ownership.OwnerRequest;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.sync.readmodel.Owner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The consumers' side of a dispute: a buyer opens and follows it, and the holder of the registration answers. */
@ApplicationScoped
public class DisputingRegistrations {
    static final int WORDS_CHARACTERS_MAX = 1_000;
    static final int OPEN_CASES_AN_ITEM_MAX = 5;

    private final OwnerRelay relay;
    private final ClaimingItems claiming;
    private final Events events;
    private final Ids ids;
    private final DisputeQueries disputeQueries;
    private final OwnerDisputeRepository ownerDisputeRepository;

    @Inject
    DisputingRegistrations(
            OwnerRelay relay,
            ClaimingItems claiming,
            Events events,
            Ids ids,
            DisputeQueries disputeQueries,
            OwnerDisputeRepository ownerDisputeRepository) {
        this.relay = relay;
        this.claiming = claiming;
        this.events = events;
        this.ids = ids;
        this.disputeQueries = disputeQueries;
        this.ownerDisputeRepository = ownerDisputeRepository;
    }

    /** "I bought this new". It changes nothing in public, because any former owner knows the hidden code too. */
    public OwnerAnswer<DisputeCase.Outcome> open(OwnableItem item, String hiddenCode, String key, String words) {
        if (!fit(words)) {
            return OwnerRefusal.WORDS.answer();
        } else if (!OwnableItem.isKey(key)) {
            return OwnerRefusal.SIGNATURE.answer();
        } else if (item.verdict().state() == State.RETIRED) {
            return OwnerRefusal.BRAND_RETIRED.answer();
        }
        claiming.noteIfUnreleased(item, hiddenCode);
        return claiming.checkHiddenCode(item, hiddenCode)
                .then(known -> relay.alone(item, () -> store(item, key, words.strip())));
    }

    private OwnerAnswer<DisputeCase.Outcome> store(OwnableItem item, String key, String words) {
        Optional<DisputeCase.Outcome> running =
                ownerDisputeRepository.outcome(item, key).filter(outcome -> outcome != DisputeCase.Outcome.DECLINED);
        if (running.isPresent()) {
            return OwnerAnswer.of(running.get());
        } else if (ownerDisputeRepository.openOf(item).size() >= OPEN_CASES_AN_ITEM_MAX) {
            return OwnerRefusal.TOO_OFTEN.answer();
        }
        String id = ids.next();
        ownerDisputeRepository.insert(id, item, key, words);
        events.publish(new DisputeOpened(id, item.issued().ref(), item.issued().index()));
        return OwnerAnswer.of(DisputeCase.Outcome.OPEN);
    }

    public OwnerAnswer<DisputeCase.Outcome> follow(OwnableItem item, String key) {
        return relay.read(item, () -> ownerDisputeRepository.outcome(item, key))
                .map(OwnerAnswer::of)
                .orElseGet(OwnerRefusal.NOTHING_TO_DO::answer);
    }

    /** Erases the buyer's words. The case stays for the brand to close, because it may have marked the registration. */
    public void eraseWords(OwnableItem item, String key) {
        relay.alone(item, () -> {
            disputeQueries.eraseBuyerWords(item, key);
            return true;
        });
    }

    /** @param request its subject is the holder's answer, which replaces an earlier one */
    public OwnerAnswer<Owner> answer(OwnableItem item, OwnerRequest request) {
        if (!fit(request.subject())) {
            return OwnerRefusal.WORDS.answer();
        }
        return item.askedBy("dispute", request, OwnerRequest.VALID_MAX)
                .then(owner -> relay.alone(item, () -> {
                    if (owner.registration().disputedAt().isEmpty()) {
                        return OwnerRefusal.NOTHING_TO_DO.answer();
                    }
                    // a restore from a backup can lose the case, while the chain keeps the mark
                    if (ownerDisputeRepository.openOf(item).isEmpty()) {
                        ownerDisputeRepository.insert(ids.next(), item, "", "");
                    }
                    disputeQueries.setHolderWords(request.subject().strip(), item.id());
                    return OwnerAnswer.of(owner);
                }));
    }

    private static boolean fit(String words) {
        return !words.isBlank() && words.length() <= WORDS_CHARACTERS_MAX;
    }
}
