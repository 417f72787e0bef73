package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.OperatorApproval;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Verifies and stores the signatures of operators. The methods that sign return the key of a text when they refuse. */
@ApplicationScoped
class ProposalSignatureCollector {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OperatorKeys keys;
    private final AccountService accountService;
    private final ProposalReader reader;
    private final OperatorPartyProposalValidator operatorPartyProposalValidator;
    private final ProposalRepository proposalRepository;

    @Inject
    ProposalSignatureCollector(
            UnitOfWork unitOfWork,
            Databases databases,
            OperatorKeys keys,
            AccountService accountService,
            ProposalReader reader,
            OperatorPartyProposalValidator operatorPartyProposalValidator,
            ProposalRepository proposalRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.keys = keys;
        this.accountService = accountService;
        this.reader = reader;
        this.operatorPartyProposalValidator = operatorPartyProposalValidator;
        this.proposalRepository = proposalRepository;
    }

    Optional<String> signer() {
        return isInstallation() ? Optional.empty() : keys.operatorOf(login());
    }

    private boolean isInstallation() {
        return unitOfWork.user().accountId().equals(InvitationService.BY_THE_INSTALLATION);
    }

    /** Only for a command from the data folder, whose owner can read these keys anyway. The proposal's state tells whether they were enough. */
    void signWithAllStoredKeys(String id) {
        if (!isInstallation()) {
            throw new AccessDeniedException("a person signs with one key");
        }
        List<GovernanceStatement> statements = databases.inControlTransaction(
                () -> proposalRepository.find(id).orElseThrow().statements());
        for (String login : keys.logins()) {
            add(
                    id,
                    keys.operatorOf(login).orElseThrow(),
                    keys.sign(login, statements).stream()
                            .map(OperatorApproval::sig)
                            .toList(),
                    false);
        }
    }

    Optional<String> signWithStoredKey(String id) {
        Optional<String> operator = signer();
        if (operator.isEmpty()) {
            return Optional.of("proposals.no-key");
        }
        Optional<List<GovernanceStatement>> statements =
                databases.inControlTransaction(() -> proposalRepository.find(id).map(GovernanceProposal::statements));
        if (statements.isEmpty()) {
            return Optional.of("proposals.unknown");
        }
        List<String> signatures = keys.sign(login(), statements.get()).stream()
                .map(OperatorApproval::sig)
                .toList();
        return add(id, operator.get(), signatures, false);
    }

    Optional<String> addOfflineSignatures(String id, String operator, String pasted) {
        return add(
                id, operator.strip(), pasted.strip().lines().map(String::strip).toList(), true);
    }

    private Optional<String> add(String id, String operator, List<String> offered, boolean offline) {
        SignedInUser who = unitOfWork.user();
        return databases.inControlTransaction(() -> {
            Optional<GovernanceProposal> found = proposalRepository.lock(id);
            if (found.isEmpty()) {
                return Optional.of("proposals.unknown");
            }
            GovernanceProposal proposal = found.get();
            proposal.expireAt(unitOfWork.now());
            if (proposal.state() != GovernanceProposal.State.OPEN) {
                return Optional.of("proposals.closed");
            }
            SignedProposalStatements ballot = reader.ballot(proposal);
            if (ballot.signatures().containsKey(operator)) {
                return Optional.of("proposals.signed-already");
            }
            if (!ballot.fits(operator, offered)) {
                return Optional.of("proposals.wrong-signature");
            }
            boolean enough = ballot.with(operator, offered).enough();
            if (enough && !operatorPartyProposalValidator.lets(proposal)) {
                return Optional.of("proposals.operator-first");
            }
            proposalRepository.insert(new ProposalSignature(
                    new ProposalSignature.Id(id, operator), offered, who.accountId(), offline, unitOfWork.now()));
            if (enough) {
                proposal.ready();
            }
            return Optional.empty();
        });
    }

    private String login() {
        return accountService.login(unitOfWork.user().accountId());
    }
}
