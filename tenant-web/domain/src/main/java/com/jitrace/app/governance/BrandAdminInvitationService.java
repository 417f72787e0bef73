package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets an operator invite the first administrator of an admitted brand again. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class BrandAdminInvitationService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ProposalExecution execution;
    private final ProposalRepository proposalRepository;

    @Inject
    BrandAdminInvitationService(
            UnitOfWork unitOfWork,
            Databases databases,
            ProposalExecution execution,
            ProposalRepository proposalRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.execution = execution;
        this.proposalRepository = proposalRepository;
    }

    /** A new link for the first administrator of a brand that the proposal with this id admitted, as long as no link was used. */
    public Optional<String> inviteAgain(String id) {
        SignedInUser who = unitOfWork.user();
        return databases
                .inControlTransaction(() ->
                        proposalRepository.find(id).filter(found -> found.state() == GovernanceProposal.State.SENT))
                .flatMap(found -> execution.invite(found, who));
    }
}
