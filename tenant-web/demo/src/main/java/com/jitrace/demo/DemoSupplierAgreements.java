package com.jitrace.demo;

import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Makes one of the demo's tiers the supplier of the next. */
@ApplicationScoped
class DemoSupplierAgreements {
    private final DemoAdmission admission;
    private final DemoAccounts accounts;
    private final DemoSupplyingBrands demoSupplyingBrands;
    private final DemoConsents consents;

    @Inject
    DemoSupplierAgreements(
            DemoAdmission admission,
            DemoAccounts accounts,
            DemoSupplyingBrands demoSupplyingBrands,
            DemoConsents consents) {
        this.admission = admission;
        this.accounts = accounts;
        this.demoSupplyingBrands = demoSupplyingBrands;
        this.consents = consents;
    }

    /** Returns the party to which the maker ships. */
    PartyId agree(DemoTier maker, DemoTier customer, DemoGoodsJourney.ChainWait done) {
        OrganisationId buyer = customer.brand().id();
        PartyId party =
                admission.admit(customer.login(), buyer, maker.brand().id(), AuthorisationPreset.SUPPLIER, done);
        accounts.as(customer.login(), () -> {
            demoSupplyingBrands.buy(customer.brand(), party, maker.product(), customer.product(), done);
            return true;
        });
        consents.give(maker, party, done);
        return admission.brandParty(buyer);
    }
}
