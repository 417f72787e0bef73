package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.GovernanceStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Manages decisions for which several operators must sign: one proposes, others sign with their own keys, and with k signatures the proposal is sent
 * to the chain once. Every signature is verified before it is stored, and again by the validators.
 */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class ProposalService {
    /** A proposal for the operators' list. */
    public record View(
            String id,
            GovernanceProposal.Kind kind,
            String about,
            GovernanceProposal.State state,
            List<String> signedBy,
            int needed,
            long outboxId,
            long createdAt,
            long expiresAt) {
        public View {
            signedBy = List.copyOf(signedBy);
        }
    }

    public sealed interface Outcome permits Stands, NotTaken {}

    /**
     * The present state of the proposal.
     *
     * @param invitation token of the link for the first administrator of an admitted brand; it cannot be shown again
     */
    public record Stands(View proposal, Optional<String> invitation) implements Outcome {}

    /**
     * Nothing was changed.
     *
     * @param code key of the text that says why
     */
    public record NotTaken(String code) implements Outcome {}

    private static final Duration OPEN_FOR = Duration.ofDays(14);
    public static final int ROWS_MAX = 200;

    /** This is longer than a signature that was given in the last moment can be on its way. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ProposalReader reader;
    private final ProposalSignatureCollector proposalSignatureCollector;
    private final ProposalSender proposalSender;
    private final BrandApplicationRepository brandApplicationRepository;
    private final OperatorPartyProposalValidator operatorPartyProposalValidator;
    private final ProposalRepository proposalRepository;
    private final ProposalExecution execution;

    @Inject
    ProposalService(
            UnitOfWork unitOfWork,
            Databases databases,
            ProposalReader reader,
            ProposalSignatureCollector proposalSignatureCollector,
            ProposalSender proposalSender,
            BrandApplicationRepository brandApplicationRepository,
            OperatorPartyProposalValidator operatorPartyProposalValidator,
            ProposalRepository proposalRepository,
            ProposalExecution execution) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.reader = reader;
        this.proposalSignatureCollector = proposalSignatureCollector;
        this.proposalSender = proposalSender;
        this.brandApplicationRepository = brandApplicationRepository;
        this.operatorPartyProposalValidator = operatorPartyProposalValidator;
        this.proposalRepository = proposalRepository;
        this.execution = execution;
    }

    /** Creates a proposal. It is signed at once if this server keeps the key of the signed-in operator. */
    Stands propose(
            GovernanceProposal.Kind kind, String about, List<GovernanceStatement> statements, CanonicalJson content) {
        SignedInUser operator = unitOfWork.user();
        String id = unitOfWork.newId();
        long now = unitOfWork.now();
        databases.inControlTransaction(() -> {
            proposalRepository.insert(new GovernanceProposal(id, kind, about, statements, content)
                    .by(operator, now, now + OPEN_FOR.toMillis()));
            brandApplicationRepository.ofProposal(content).ifPresent(answered -> answered.proposedAs(id));
            return true;
        });
        return signer().isPresent() && approve(id) instanceof Stands stands
                ? stands
                : new Stands(find(id).orElseThrow(), Optional.empty());
    }

    /** Whether the operators' own party is on its way to the chain, or waits for signatures. */
    boolean foundingStands(OrganisationId home) {
        return databases.inControlTransaction(() -> operatorPartyProposalValidator.stands(home));
    }

    /** The organisations that were prepared for proposals which nobody can sign any more. */
    List<OrganisationId> abandonedBrands() {
        return databases.inControlTransaction(
                () -> proposalRepository.abandonedBrands(unitOfWork.now() - ABANDONED_AFTER.toMillis()).stream()
                        .map(proposal -> new OrganisationId(proposal.content().text("organisation")))
                        .toList());
    }

    public Optional<View> find(String id) {
        return databases.inControlTransaction(() -> proposalRepository.find(id).map(found -> reader.view(found)));
    }

    /** The operator whose key this server keeps for the signed-in account. */
    public Optional<String> signer() {
        return proposalSignatureCollector.signer();
    }

    /** Signs with the key that this server keeps for this account. */
    public Outcome approve(String id) {
        return proposalSignatureCollector
                .signWithStoredKey(id)
                .<Outcome>map(NotTaken::new)
                .orElseGet(() -> sendIfReady(id));
    }

    /**
     * Adds signatures that were made offline.
     *
     * @param pasted one signature in each line, in the order of the statements
     */
    public Outcome approveOffline(String id, String operator, String pasted) {
        return proposalSignatureCollector
                .addOfflineSignatures(id, operator, pasted)
                .<Outcome>map(NotTaken::new)
                .orElseGet(() -> sendIfReady(id));
    }

    /** Signs with each key of the data folder; no account may. */
    public Stands approveAsInstallation(String id) {
        proposalSignatureCollector.signWithAllStoredKeys(id);
        return sendIfReady(id);
    }

    private Stands sendIfReady(String id) {
        Optional<String> invitation = proposalSender.send(id);
        return new Stands(find(id).orElseThrow(), invitation);
    }

    public Outcome decline(String id) {
        return declineIfOpen(id)
                ? new Stands(find(id).orElseThrow(), Optional.empty())
                : new NotTaken("proposals.closed");
    }

    /** The newest proposals, newest first. It also sends proposals that a crashed server left ready, and marks old ones as expired. */
    public List<View> all() {
        return list(0);
    }

    /** Returns the newest proposals after the first {@code offset}. */
    public List<View> list(int offset) {
        List<GovernanceProposal> found = expireAmongNewest(offset, ROWS_MAX);
        found.stream()
                .filter(row -> row.state() == GovernanceProposal.State.READY)
                .forEach(row -> proposalSender.send(row.id()));
        return databases.inControlTransaction(() -> found.stream()
                .map(row -> reader.view(proposalRepository.find(row.id()).orElseThrow()))
                .toList());
    }

    /** The file for signing offline, {@code {"chain":…,"s":[…]}}, which {@code chain.jar approve} reads. */
    public Optional<String> toSign(String id) {
        return databases.inControlTransaction(() -> proposalRepository.find(id).map(reader::toSign));
    }

    /** Names of the chain's operators. */
    public List<String> operators() {
        return reader.operators();
    }

    /** Declines an open proposal and undoes what was prepared for it. Returns false when it is not open. */
    private boolean declineIfOpen(String id) {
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
    private List<GovernanceProposal> expireAmongNewest(int offset, int rowsMax) {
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
}
