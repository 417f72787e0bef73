package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Optional;
import org.hibernate.exception.ConstraintViolationException;

/** Sends a proposal with enough signatures to the chain, once. */
@ApplicationScoped
class ProposalSender {
    /** Each step of an admission can collide once with another node. */
    private static final int COLLISIONS_MAX = 5;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final Outbox outbox;
    private final ProposalExecution execution;
    private final ProposalReader reader;
    private final ProposalRepository proposalRepository;
    private final OrganisationKeyRepository organisationKeyRepository;

    @Inject
    ProposalSender(
            UnitOfWork unitOfWork,
            Databases databases,
            Outbox outbox,
            ProposalExecution execution,
            ProposalReader reader,
            ProposalRepository proposalRepository,
            OrganisationKeyRepository organisationKeyRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.outbox = outbox;
        this.execution = execution;
        this.reader = reader;
        this.proposalRepository = proposalRepository;
        this.organisationKeyRepository = organisationKeyRepository;
    }

    /**
     * Adds a proposal with enough signatures to the outbox. It can be repeated, and has no effect on other proposals. The list of proposals calls it
     * too, and must not overtake the last signer's request.
     */
    synchronized Optional<String> send(String id) {
        SignedInUser who = unitOfWork.user();
        Optional<SignedProposalStatements> ready = databases.inControlTransaction(() -> proposalRepository
                .find(id)
                .filter(found -> found.state() == GovernanceProposal.State.READY)
                .map(found -> reader.ballot(found)));
        if (ready.isEmpty()) {
            return Optional.empty();
        }
        GovernanceProposal proposal =
                databases.inControlTransaction(() -> proposalRepository.find(id).orElseThrow());
        prepare(proposal);
        long row = intoOutbox(proposal, ready.get(), who);
        boolean first = databases.inControlTransaction(() -> {
            GovernanceProposal stored = proposalRepository.lock(id).orElseThrow();
            boolean mine = stored.state() == GovernanceProposal.State.READY;
            if (mine) {
                stored.sent(row, who.accountId(), unitOfWork.now());
            }
            return mine;
        });
        return first ? execution.after(proposal, who) : Optional.empty();
    }

    /** Another web node may do the same at this moment. The next try then finds its rows. */
    private void prepare(GovernanceProposal proposal) {
        for (int collisions = 0; ; collisions++) {
            try {
                execution.before(proposal);
                return;
            } catch (ConstraintViolationException e) {
                if (collisions == COLLISIONS_MAX) {
                    throw e;
                }
            }
        }
    }

    private long intoOutbox(GovernanceProposal proposal, SignedProposalStatements ballot, SignedInUser who) {
        try {
            return databases.inTransaction(proposal.home(), () -> {
                Optional<SentGovernanceProposalMarker> known = proposalRepository.findSentProposal(proposal.id());
                if (known.isPresent()) {
                    return known.get().outboxId();
                }
                long row = outbox.add(
                        proposal.home(),
                        operatorParty(),
                        proposal.kind().name().toLowerCase(Locale.ROOT),
                        who,
                        ballot.signed());
                proposalRepository.insert(new SentGovernanceProposalMarker(proposal.id(), row));
                proposalRepository.flush();
                return row;
            });
        } catch (RuntimeException raced) {
            return databases
                    .inTransaction(proposal.home(), () -> proposalRepository.findSentProposal(proposal.id()))
                    .map(SentGovernanceProposalMarker::outboxId)
                    .orElseThrow(() -> raced);
        }
    }

    private PartyId operatorParty() {
        return organisationKeyRepository.partyKeys().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the operator has no party yet"))
                .partyId();
    }
}
