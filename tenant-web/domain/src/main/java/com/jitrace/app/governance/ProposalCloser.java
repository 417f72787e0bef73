package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Ends proposals that are declined or too old, and undoes what was prepared for them. */
@ApplicationScoped
class ProposalCloser {
    /** Longer than a signature in the last moment can be on its way. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ProposalExecution execution;
    private final ProposalRepository proposalRepository;

    @Inject
    ProposalCloser(
            UnitOfWork unitOfWork,
            Databases databases,
            ProposalExecution execution,
            ProposalRepository proposalRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.execution = execution;
        this.proposalRepository = proposalRepository;
    }

    /** False when the proposal is not open. */
    boolean decline(String id) {
        SignedInUser who = unitOfWork.user();
        Optional<GovernanceProposal> declined = databases.inControlTransaction(() -> {
            Optional<GovernanceProposal> open =
                    proposalRepository.lock(id).filter(proposal -> proposal.state() == GovernanceProposal.State.OPEN);
            open.ifPresent(proposal -> proposal.decline(who.accountId(), unitOfWork.now()));
            return open;
        });
        declined.ifPresent(execution::undone);
        return declined.isPresent();
    }

    /** Marks the old ones among the newest proposals as expired, and returns all that it has read, newest first. */
    List<GovernanceProposal> expireAmongNewest(int offset, int rowsMax) {
        List<GovernanceProposal> found = databases.inControlTransaction(() -> {
            List<GovernanceProposal> rows = proposalRepository.newest(offset, rowsMax);
            rows.forEach(row -> row.expireAt(unitOfWork.now()));
            return rows;
        });
        found.stream()
                .filter(row -> row.state() == GovernanceProposal.State.EXPIRED)
                .forEach(execution::undone);
        return found;
    }

    /** The organisations that were prepared for proposals which nobody can sign any more. */
    List<OrganisationId> abandonedBrands() {
        return databases.inControlTransaction(
                () -> proposalRepository.abandonedBrands(unitOfWork.now() - ABANDONED_AFTER.toMillis()).stream()
                        .map(proposal -> new OrganisationId(proposal.content().text("organisation")))
                        .toList());
    }
}
