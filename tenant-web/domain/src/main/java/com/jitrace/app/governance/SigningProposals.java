package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.Approval;
import com.jitrace.chain.entry.Governed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;

/** Verifies and stores the signatures of operators. The methods that sign return the key of a text when they refuse. */
@ApplicationScoped
class SigningProposals {
    private final UnitOfWork unitOfWork;
    private final OperatorKeys keys;
    private final Accounts accounts;
    private final ProposalReader reader;

    @Inject
    SigningProposals(UnitOfWork unitOfWork, OperatorKeys keys, Accounts accounts, ProposalReader reader) {
        this.unitOfWork = unitOfWork;
        this.keys = keys;
        this.accounts = accounts;
        this.reader = reader;
    }

    Optional<String> signer() {
        return isInstallation() ? Optional.empty() : keys.operatorOf(login());
    }

    private boolean isInstallation() {
        return unitOfWork.user().accountId().equals(Invitations.BY_THE_INSTALLATION);
    }

    /** Only for a command from the data folder, whose owner can read these keys anyway. The proposal's state tells whether they were enough. */
    void signWithAllStoredKeys(String id) {
        if (!isInstallation()) {
            throw new NotAllowed("a person signs with one key");
        }
        List<Governed> statements = unitOfWork.inControlDatabase(
                session -> session.find(Proposal.class, id).statements());
        for (String login : keys.logins()) {
            add(
                    id,
                    keys.operatorOf(login).orElseThrow(),
                    keys.sign(login, statements).stream().map(Approval::sig).toList(),
                    false);
        }
    }

    Optional<String> signWithStoredKey(String id) {
        Optional<String> operator = signer();
        if (operator.isEmpty()) {
            return Optional.of("proposals.no-key");
        }
        Optional<List<Governed>> statements = unitOfWork.inControlDatabase(
                session -> Optional.ofNullable(session.find(Proposal.class, id)).map(Proposal::statements));
        if (statements.isEmpty()) {
            return Optional.of("proposals.unknown");
        }
        List<String> signatures =
                keys.sign(login(), statements.get()).stream().map(Approval::sig).toList();
        return add(id, operator.get(), signatures, false);
    }

    Optional<String> addOfflineSignatures(String id, String operator, String pasted) {
        return add(
                id, operator.strip(), pasted.strip().lines().map(String::strip).toList(), true);
    }

    private Optional<String> add(String id, String operator, List<String> offered, boolean offline) {
        SignedIn who = unitOfWork.user();
        return unitOfWork.inControlDatabase(session -> {
            Proposal proposal = session.find(Proposal.class, id, LockModeType.PESSIMISTIC_WRITE);
            if (proposal == null) {
                return Optional.of("proposals.unknown");
            }
            proposal.expireAt(unitOfWork.now());
            if (proposal.state() != Proposal.State.OPEN) {
                return Optional.of("proposals.closed");
            }
            ProposalSignatures ballot = reader.ballot(session, proposal);
            if (ballot.signatures().containsKey(operator)) {
                return Optional.of("proposals.signed-already");
            }
            if (!ballot.fits(operator, offered)) {
                return Optional.of("proposals.wrong-signature");
            }
            boolean enough = ballot.with(operator, offered).enough();
            if (enough && !Founding.lets(session, proposal)) {
                return Optional.of("proposals.operator-first");
            }
            session.persist(new ProposalSignature(
                    new ProposalSignature.Id(id, operator), offered, who.accountId(), offline, unitOfWork.now()));
            if (enough) {
                proposal.ready();
            }
            return Optional.empty();
        });
    }

    private String login() {
        return accounts.login(unitOfWork.user().accountId());
    }
}
