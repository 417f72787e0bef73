package com.jitrace.app.consumer.ownership;

import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Carries an owner's word: lost or stolen, found, all invitations withdrawn, no to a new key, given up. */
@ApplicationScoped
public class OwnerLostStolenService {
    private final OwnerActSubmitter ownerActSubmitter;
    private final ChainRulesVersion rules;

    @Inject
    OwnerLostStolenService(OwnerActSubmitter ownerActSubmitter, ChainRulesVersion rules) {
        this.rules = rules;
        this.ownerActSubmitter = ownerActSubmitter;
    }

    /** Gives the owner sequence that the item has once the word is final. */
    public OwnerRequestResult<Long> flag(OwnableItem item, OwnerSignedStatement.Kind kind, String sig) {
        return item.signedByOwner(
                        DomainSeparationTag.OWNER.before(
                                OwnerSignedStatement.signed(item.chain(), kind, item.name(), item.sequence())),
                        sig)
                .then(owner -> fits(kind, owner)
                        ? ownerActSubmitter.alone(
                                item,
                                () -> ownerActSubmitter.carry(item, new OwnerSignedStatement(kind, item.name(), sig)))
                        : OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
    }

    private boolean fits(OwnerSignedStatement.Kind kind, ItemOwnership owner) {
        return switch (kind) {
            case STOLEN -> !owner.stolen();
            case FOUND -> owner.stolen();
            case VETO -> owner.recovery().isPresent();
            case WITHDRAW -> true;
            case RENOUNCE -> rules.haveRenounce() && !owner.stolen();
        };
    }
}
