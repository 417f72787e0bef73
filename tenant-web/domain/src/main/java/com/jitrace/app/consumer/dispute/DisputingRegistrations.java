package com.jitrace.app.consumer.dispute;

import com.jitrace.app.consumer.ownership.ClaimRightRepository;
import com.jitrace.app.consumer.ownership.ClaimingItems;
import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.OwnerRefusal;
import com.jitrace.app.consumer.ownership.OwnerRelay;
import com.jitrace.app.consumer.ownership.OwnerRequest;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Owner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** The consumers' side of a dispute: a buyer opens and follows it, and the holder of the registration answers. */
@ApplicationScoped
public class DisputingRegistrations {
    static final int WORDS_CHARACTERS_MAX = 1_000;
    static final int OPEN_CASES_AN_ITEM_MAX = 5;

    private final OwnerRelay relay;
    private final ClaimingItems claiming;
    private final Events events;
    private final Ids ids;

    @Inject
    DisputingRegistrations(OwnerRelay relay, ClaimingItems claiming, Events events, Ids ids) {
        this.relay = relay;
        this.claiming = claiming;
        this.events = events;
        this.ids = ids;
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
                .then(known -> relay.alone(item, session -> store(session, item, key, words.strip())));
    }

    private OwnerAnswer<DisputeCase.Outcome> store(Session session, OwnableItem item, String key, String words) {
        Optional<DisputeCase.Outcome> running =
                outcome(session, item, key).filter(outcome -> outcome != DisputeCase.Outcome.DECLINED);
        if (running.isPresent()) {
            return OwnerAnswer.of(running.get());
        } else if (DisputeCase.openOf(session, item).size() >= OPEN_CASES_AN_ITEM_MAX) {
            return OwnerRefusal.TOO_OFTEN.answer();
        }
        String id = ids.next();
        DisputeCase.open(session, id, item, key, words);
        events.publish(
                session,
                new DisputeOpened(id, item.issued().ref(), item.issued().index()));
        return OwnerAnswer.of(DisputeCase.Outcome.OPEN);
    }

    public OwnerAnswer<DisputeCase.Outcome> follow(OwnableItem item, String key) {
        return relay.read(item, session -> outcome(session, item, key))
                .map(OwnerAnswer::of)
                .orElseGet(OwnerRefusal.NOTHING_TO_DO::answer);
    }

    /** An acceptance that was used, or replaced by another, is over. */
    private static Optional<DisputeCase.Outcome> outcome(Session session, OwnableItem item, String key) {
        return DisputeCase.where(session, ofBuyer(item, key)).stream()
                .map(DisputeCase::decision)
                .filter(outcome ->
                        outcome != DisputeCase.Outcome.ACCEPTED || new ClaimRightRepository(session, item).isGranted(key))
                .findFirst();
    }

    /** Erases the buyer's words. The case stays for the brand to close, because it may have marked the registration. */
    public void eraseWords(OwnableItem item, String key) {
        relay.alone(item, session -> {
            Sql.of("UPDATE owner_dispute SET buyer_words = '' WHERE ?", ofBuyer(item, key))
                    .execute(session);
            return true;
        });
    }

    /** @param request its subject is the holder's answer, which replaces an earlier one */
    public OwnerAnswer<Owner> answer(OwnableItem item, OwnerRequest request) {
        if (!fit(request.subject())) {
            return OwnerRefusal.WORDS.answer();
        }
        return item.askedBy("dispute", request, OwnerRequest.VALID_MAX)
                .then(owner -> relay.alone(item, session -> {
                    if (owner.registration().disputedAt().isEmpty()) {
                        return OwnerRefusal.NOTHING_TO_DO.answer();
                    }
                    // a restore from a backup can lose the case, while the chain keeps the mark
                    if (DisputeCase.openOf(session, item).isEmpty()) {
                        DisputeCase.open(session, ids.next(), item, "", "");
                    }
                    Sql.of(
                                    "UPDATE owner_dispute SET holder_words = ? WHERE item = ? AND decision = 'OPEN'",
                                    request.subject().strip(),
                                    item.id())
                            .execute(session);
                    return OwnerAnswer.of(owner);
                }));
    }

    private static Sql ofBuyer(OwnableItem item, String key) {
        return Sql.of("item = ? AND buyer_key = ? AND buyer_key <> ''", item.id(), Sql.ascii(key));
    }

    private static boolean fit(String words) {
        return !words.isBlank() && words.length() <= WORDS_CHARACTERS_MAX;
    }
}
