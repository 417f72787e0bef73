package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.arrival.DeliveryConfirmationQueries;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationCache;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reads from caches who may hold and sell a brand's items, and where. */
@ApplicationScoped
class AuthorisedHolderQueries {
    private final LicenceAndAuthorisationCache licenceAndAuthorisationCache;
    private final TerritoryQueries territories;
    private final DeliveryConfirmationQueries confirmations;

    @Inject
    AuthorisedHolderQueries(
            LicenceAndAuthorisationCache licenceAndAuthorisationCache,
            TerritoryQueries territories,
            DeliveryConfirmationQueries confirmations) {
        this.licenceAndAuthorisationCache = licenceAndAuthorisationCache;
        this.territories = territories;
        this.confirmations = confirmations;
    }

    LicenceAndAuthorisationCache.Rights rightsAt(OrganisationId brand, ReadModelCursor cursor) {
        return licenceAndAuthorisationCache.at(brand, cursor);
    }

    SalesTerritoryFinder.Holder of(
            SalesTerritoryFinder all, String ref, ItemState state, CodeBatchDataPresenceFlags flags) {
        String party = SalesTerritoryFinder.holderOf(state);
        if (!all.isPartner(party)) {
            return new SalesTerritoryFinder.Holder(PartnerTerritory.NONE, 0, flags.territoryHidden());
        }
        return new SalesTerritoryFinder.Holder(
                territories.cached(party, all.authorisations().of(party)),
                flags.anyConfirmed() && !state.addressee().isEmpty()
                        ? confirmations.confirmedAt(ref, state.custody())
                        : 0,
                flags.territoryHidden());
    }
}
