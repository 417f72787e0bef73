package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Checks the proposal for the operators' own party. That party sends everything that operators decide, so the chain must know it first. */
@Dependent
class OperatorPartyProposalValidator {

    private final ProposalRepository proposalRepository;

    @Inject
    OperatorPartyProposalValidator(ProposalRepository proposalRepository) {
        this.proposalRepository = proposalRepository;
    }

    /** Whether it is on its way to the chain, or waits for signatures. */
    boolean stands(OrganisationId home) {
        return proposalRepository.hasOperatorProposal(
                home,
                List.of(GovernanceProposal.State.OPEN, GovernanceProposal.State.READY, GovernanceProposal.State.SENT));
    }

    /** Whether this proposal can be sent: it must follow that of the operators' party, because an outbox keeps its order. */
    boolean lets(GovernanceProposal proposal) {
        return proposal.kind() == GovernanceProposal.Kind.OPERATOR
                || proposalRepository.hasOperatorProposal(proposal.home(), List.of(GovernanceProposal.State.SENT));
    }
}
