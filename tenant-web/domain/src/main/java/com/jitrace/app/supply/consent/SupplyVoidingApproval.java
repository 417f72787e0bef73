package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Voiding takes a customer's recall off the items' pages, so a second administrator approves it, like the lifting of a recall. */
@ApplicationScoped
class SupplyVoidingApproval implements ApprovalHandler.WithRepositories {
    static final String KIND = "supply.void";

    private final SupplyConsentDecisionService supplyConsentDecisionService;

    @Inject
    SupplyVoidingApproval(SupplyConsentDecisionService supplyConsentDecisionService) {
        this.supplyConsentDecisionService = supplyConsentDecisionService;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(ApprovalRequest request) {
        return supplyConsentDecisionService.voidSupply(request);
    }
}
