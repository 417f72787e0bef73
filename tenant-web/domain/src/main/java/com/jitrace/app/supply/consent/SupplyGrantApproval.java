package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** A supply hands codes to another brand, so a second administrator approves it, like a list of codes. */
@ApplicationScoped
class SupplyGrantApproval implements ApprovalHandler.WithRepositories {
    static final String KIND = "supply.allow";

    private final SupplyConsentDecisionService supplyConsentDecisionService;

    @Inject
    SupplyGrantApproval(SupplyConsentDecisionService supplyConsentDecisionService) {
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
        return supplyConsentDecisionService.allow(request);
    }
}
