package com.jitrace.demo;

import com.jitrace.app.governance.tier.PartnershipOfferService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.supply.consent.SupplyConsent;
import com.jitrace.app.supply.consent.SupplyConsentService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets a maker of the demo supply its product by the normal steps. */
@ApplicationScoped
class DemoConsents {
    private final DemoAccounts accounts;
    private final PartnershipOfferService partnershipOfferService;
    private final SupplyConsentService consents;
    private final ApprovalService approvalService;

    @Inject
    DemoConsents(
            DemoAccounts accounts,
            PartnershipOfferService partnershipOfferService,
            SupplyConsentService consents,
            ApprovalService approvalService) {
        this.accounts = accounts;
        this.partnershipOfferService = partnershipOfferService;
        this.consents = consents;
        this.approvalService = approvalService;
    }

    /** @param party the maker's at its customer, which has approved the product */
    void give(DemoTier maker, PartyId party, DemoGoodsJourney.ChainWait done) {
        SupplyConsentService.Outcome outcome = accounts.as(maker.login(), () -> {
            partnershipOfferService.accept(party);
            done.until(() -> find(party).isPresent());
            return consents.askToAllow(find(party).orElseThrow());
        });
        if (outcome instanceof SupplyConsentService.Asked asked) {
            ApprovalService.Decision decision = accounts.as(
                    maker.login().replace("@", "-2@"), () -> approvalService.decide(asked.approval(), true));
            if (!(decision instanceof ApprovalService.Decided)) {
                throw new IllegalStateException("the demo's supply was not allowed: " + decision);
            }
        }
    }

    private Optional<String> find(PartyId party) {
        return consents.list(0, Integer.MAX_VALUE).stream()
                .map(SupplyConsentService.ListedConsent::consent)
                .filter(consent -> consent.getParty().equals(party))
                .map(SupplyConsent::getId)
                .findFirst();
    }
}
