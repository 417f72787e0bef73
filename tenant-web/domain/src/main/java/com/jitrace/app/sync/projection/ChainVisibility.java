package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.Set;

/**
 * What one organisation may see of the chain.
 *
 * @param own parties as which it acts
 * @param brands parties of the brands for which it acts (its own party, when it is a brand)
 * @param partners parties that it admitted as partners
 */
record ChainVisibility(Set<PartyId> own, Set<PartyId> brands, Set<String> partners) {
    ChainVisibility {
        own = Set.copyOf(own);
        brands = Set.copyOf(brands);
        partners = Set.copyOf(partners);
    }

    /** Whether one of its parties has the items or is their addressee. */
    boolean holds(ItemState state) {
        return own.contains(state.custodian()) || own.contains(state.addressee());
    }
}
