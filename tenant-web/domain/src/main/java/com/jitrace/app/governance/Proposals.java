package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.StatementText;
import com.jitrace.chain.entry.Approval;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Governed;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Manages decisions for which several operators must sign: one proposes, others sign with their own keys, and with k signatures the proposal is sent
 * to the chain once. Every signature is verified before it is stored, and again by the validators.
 */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class Proposals {
    /** A proposal for the operators' list. */
    public record View(
            String id,
            Proposal.Kind kind,
            String about,
            Proposal.State state,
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
    private static final int ROWS_MAX = 200;

    private final Databases databases;
    private final OperatorKeys keys;
    private final Outbox outbox;
    private final ProposalExecution settling;
    private final CurrentUser user;

    @Inject
    private Accounts accounts;

    @Inject
    private Keyring keyring;

    @Inject
    private ChainGateway chain;

    @Inject
    private Clock clock;

    @Inject
    private RandomGenerator chance;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Proposals(Databases databases, OperatorKeys keys, Outbox outbox, ProposalExecution settling, CurrentUser user) {
        this.databases = databases;
        this.keys = keys;
        this.outbox = outbox;
        this.settling = settling;
        this.user = user;
    }

    /** Creates a proposal. It is signed at once if this server keeps the key of the signed-in operator. */
    Stands propose(Proposal.Kind kind, String about, List<Governed> statements, CanonicalJson content) {
        SignedIn operator = user.required();
        String id = OrganisationId.random(chance).value();
        long now = clock.millis();
        databases.control(session -> {
            session.persist(
                    new Proposal(id, kind, about, statements, content).by(operator, now, now + OPEN_FOR.toMillis()));
            ProposalExecution.application(session, content).ifPresent(answered -> answered.proposedAs(id));
            return true;
        });
        return keyKept() && approve(id) instanceof Stands stands
                ? stands
                : new Stands(find(id).orElseThrow(), Optional.empty());
    }

    /** Whether the operators' own party is on its way to the chain, or waits for signatures. */
    boolean foundingStands(OrganisationId home) {
        return databases.control(session -> Founding.stands(session, home));
    }

    /** Whether this server keeps a key for the signed-in operator. */
    private boolean keyKept() {
        return signer().isPresent();
    }

    /** The operator whose key this server keeps for the signed-in account. */
    public Optional<String> signer() {
        return keys.operatorOf(login());
    }

    /** Signs with the key that this server keeps for this account. */
    public Outcome approve(String id) {
        Optional<String> operator = signer();
        if (operator.isEmpty()) {
            return new NotTaken("proposals.no-key");
        }
        Optional<List<Governed>> statements = databases.control(
                session -> Optional.ofNullable(session.find(Proposal.class, id)).map(Proposal::statements));
        return statements
                .map(bare -> add(
                        id,
                        operator.get(),
                        keys.sign(login(), bare).stream().map(Approval::sig).toList(),
                        false))
                .orElseGet(() -> new NotTaken("proposals.unknown"));
    }

    /**
     * Adds signatures that were made offline.
     *
     * @param pasted one signature in each line, in the order of the statements
     */
    public Outcome approveOffline(String id, String operator, String pasted) {
        return add(
                id, operator.strip(), pasted.strip().lines().map(String::strip).toList(), true);
    }

    private Outcome add(String id, String operator, List<String> offered, boolean offline) {
        SignedIn who = user.required();
        Optional<String> fault = databases.control(session -> {
            Proposal proposal = session.find(Proposal.class, id, LockModeType.PESSIMISTIC_WRITE);
            if (proposal == null) {
                return Optional.of("proposals.unknown");
            }
            proposal.expireAt(clock.millis());
            if (proposal.state() != Proposal.State.OPEN) {
                return Optional.of("proposals.closed");
            }
            ProposalSignatures ballot = ballot(session, proposal);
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
                    new ProposalSignature.Id(id, operator), offered, who.accountId(), offline, clock.millis()));
            if (enough) {
                proposal.ready();
            }
            return Optional.empty();
        });
        if (fault.isPresent()) {
            return new NotTaken(fault.get());
        }
        Optional<String> invitation = send(id);
        return new Stands(find(id).orElseThrow(), invitation);
    }

    /** Adds a proposal with enough signatures to the outbox. It can be repeated, and has no effect on other proposals. */
    private Optional<String> send(String id) {
        SignedIn who = user.required();
        Optional<ProposalSignatures> ready =
                databases.control(session -> Optional.ofNullable(session.find(Proposal.class, id))
                        .filter(found -> found.state() == Proposal.State.READY)
                        .map(found -> ballot(session, found)));
        if (ready.isEmpty()) {
            return Optional.empty();
        }
        Proposal proposal = databases.control(session -> session.find(Proposal.class, id));
        settling.before(proposal);
        long row = intoOutbox(proposal, ready.get(), who);
        boolean first = databases.control(session -> {
            Proposal stored = session.find(Proposal.class, id, LockModeType.PESSIMISTIC_WRITE);
            boolean mine = stored.state() == Proposal.State.READY;
            if (mine) {
                stored.sent(row, who.accountId(), clock.millis());
            }
            return mine;
        });
        return first ? settling.after(proposal, who) : Optional.empty();
    }

    private long intoOutbox(Proposal proposal, ProposalSignatures ballot, SignedIn who) {
        try {
            return databases.of(proposal.home(), session -> {
                SentProposal known = session.find(SentProposal.class, proposal.id());
                if (known != null) {
                    return known.outboxId();
                }
                long row = outbox.add(
                        session,
                        proposal.home(),
                        operatorParty(session),
                        proposal.kind().name().toLowerCase(Locale.ROOT),
                        who,
                        ballot.signed());
                session.persist(new SentProposal(proposal.id(), row));
                session.flush();
                return row;
            });
        } catch (RuntimeException raced) {
            return databases
                    .of(
                            proposal.home(),
                            session -> Optional.ofNullable(session.find(SentProposal.class, proposal.id())))
                    .map(SentProposal::outboxId)
                    .orElseThrow(() -> raced);
        }
    }

    private String operatorParty(Session session) {
        return keyring.partyKeys(session).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the operator has no party yet"))
                .partyId();
    }

    /** Declines a proposal. */
    public Outcome decline(String id) {
        SignedIn who = user.required();
        Optional<Proposal> declined = databases.control(session -> {
            Proposal proposal = session.find(Proposal.class, id, LockModeType.PESSIMISTIC_WRITE);
            if (proposal == null || proposal.state() != Proposal.State.OPEN) {
                return Optional.empty();
            }
            proposal.decline(who.accountId(), clock.millis());
            return Optional.of(proposal);
        });
        declined.ifPresent(settling::undone);
        return declined.isPresent()
                ? new Stands(find(id).orElseThrow(), Optional.empty())
                : new NotTaken("proposals.closed");
    }

    /** A new link for the first administrator of a brand that this proposal admitted, as long as no link was used. */
    public Optional<String> inviteAgain(String id) {
        SignedIn who = user.required();
        return databases
                .control(session -> Optional.ofNullable(session.find(Proposal.class, id))
                        .filter(found -> found.state() == Proposal.State.SENT))
                .flatMap(found -> settling.invite(found, who));
    }

    /** Every proposal, newest first. It also sends proposals that a crashed server left ready, and marks old ones as expired. */
    public List<View> all() {
        List<Proposal> found = databases.control(session -> {
            List<Proposal> rows = session.createQuery("from Proposal p order by p.createdAt desc, p.id", Proposal.class)
                    .setMaxResults(ROWS_MAX)
                    .list();
            rows.forEach(row -> row.expireAt(clock.millis()));
            return rows;
        });
        found.stream().filter(row -> row.state() == Proposal.State.EXPIRED).forEach(settling::undone);
        found.stream().filter(row -> row.state() == Proposal.State.READY).forEach(row -> send(row.id()));
        return databases.control(session -> found.stream()
                .map(row -> view(session, session.find(Proposal.class, row.id())))
                .toList());
    }

    public Optional<View> find(String id) {
        return databases.control(
                session -> Optional.ofNullable(session.find(Proposal.class, id)).map(found -> view(session, found)));
    }

    /** The file for signing offline, {@code {"chain":…,"s":[…]}}, which {@code chain.jar approve} reads. */
    public Optional<String> toSign(String id) {
        return databases.control(session -> Optional.ofNullable(session.find(Proposal.class, id))
                .map(found -> CanonicalJson.parse(StatementText.write(List.copyOf(found.statements()))
                                .getBytes(StandardCharsets.UTF_8))
                        .with("chain", chain.genesis().chainId())
                        .toString()));
    }

    /** Names of the chain's operators. */
    public List<String> operators() {
        return chain.genesis().asOperators().keys().keySet().stream().sorted().toList();
    }

    private View view(Session session, Proposal found) {
        return new View(
                found.id(),
                found.kind(),
                found.about(),
                found.state(),
                List.copyOf(signatures(session, found.id()).keySet()),
                chain.genesis().operatorThreshold(),
                found.outboxId(),
                found.createdAt(),
                found.expiresAt());
    }

    private ProposalSignatures ballot(Session session, Proposal proposal) {
        return new ProposalSignatures(
                chain.genesis().asOperators(),
                chain.genesis().chainId(),
                proposal.statements(),
                signatures(session, proposal.id()));
    }

    private static Map<String, List<String>> signatures(Session session, String id) {
        return session
                .createQuery("from ProposalSignature s where s.id.proposalId = :id", ProposalSignature.class)
                .setParameter("id", id)
                .list()
                .stream()
                .collect(Collectors.toMap(
                        ProposalSignature::operator,
                        ProposalSignature::signatures,
                        (a, b) -> a,
                        java.util.TreeMap::new));
    }

    private String login() {
        return accounts.login(user.required().accountId());
    }
}
