package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.arrival.DeliveryConfirmationQueries;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.KnownRights;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reads from caches who may hold and sell a brand's items, and where. */
@ApplicationScoped
class HolderQueries {
    private final KnownRights rights;
    private final TerritoryQueries territories;
    private final DeliveryConfirmationQueries confirmations;

    @Inject
    HolderQueries(KnownRights rights, TerritoryQueries territories, DeliveryConfirmationQueries confirmations) {
        this.rights = rights;
        this.territories = territories;
        this.confirmations = confirmations;
    }

    KnownRights.Rights rightsAt(OrganisationId brand, Cursor cursor) {
        return rights.at(brand, cursor);
    }

    Territories.Holder of(Territories all, String ref, ItemState state, BatchFlags flags) {
        String party = Territories.holderOf(state);
        if (!all.isPartner(party)) {
            return new Territories.Holder(PartnerTerritory.NONE, 0, flags.territoryHidden());
        }
        return new Territories.Holder(
                territories.cached(party, all.authorisations().of(party)),
                flags.anyConfirmed() && !state.addressee().isEmpty()
                        ? confirmations.confirmedAt(ref, state.custody())
                        : 0,
                flags.territoryHidden());
    }
}
