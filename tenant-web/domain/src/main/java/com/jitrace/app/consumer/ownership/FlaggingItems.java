package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.chainstatus.ChainRules;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.chain.entry.OwnersWord;
import com.jitrace.chain.merkle.Tag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Carries an owner's word: lost or stolen, found, all invitations withdrawn, no to a new key, given up. */
@ApplicationScoped
public class FlaggingItems {
    private final OwnerRelay relay;
    private final ChainRules rules;

    @Inject
    FlaggingItems(OwnerRelay relay, ChainRules rules) {
        this.rules = rules;
        this.relay = relay;
    }

    /** Gives the owner sequence that the item has once the word is final. */
    public OwnerAnswer<Long> flag(OwnableItem item, OwnersWord.Kind kind, String sig) {
        return item.signedByOwner(
                        Tag.OWNER.before(OwnersWord.signed(item.chain(), kind, item.name(), item.sequence())), sig)
                .then(owner -> fits(kind, owner)
                        ? relay.alone(item, () -> relay.carry(item, new OwnersWord(kind, item.name(), sig)))
                        : OwnerRefusal.NOTHING_TO_DO.answer());
    }

    private boolean fits(OwnersWord.Kind kind, Owner owner) {
        return switch (kind) {
            case STOLEN -> !owner.stolen();
            case FOUND -> owner.stolen();
            case VETO -> owner.recovery().isPresent();
            case WITHDRAW -> true;
            case RENOUNCE -> rules.haveRenounce() && !owner.stolen();
        };
    }
}
