package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.PartyKey;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.Reason;
import com.jitrace.chain.entry.Refusal;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.Outcome;
import com.jitrace.chain.gateway.Submission;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/**
 * Signs waiting statements, submits them in order and asks for their outcome. A batch is signed again only when the chain does not have it and a
 * certified block is later than the batch's last valid time: otherwise both versions could be certified. Rows become final in the projection of the
 * block feed.
 */
@ApplicationScoped
public class OutboxSender {
    private static final long VALID_MILLIS = 300_000;
    private static final int ROWS_PER_ROUND = 200;

    private final Databases databases;
    private final Keyring keyring;
    private final ChainGateway chain;
    private final Clock clock;
    private final RandomGenerator random;
    private final OpeningDelivery openings;

    /** When the oldest statement of each organisation that is not final was accepted. */
    private final Map<OrganisationId, Long> waitingSince = new ConcurrentHashMap<>();

    private List<PreSubmitDelivery> enclosures = List.of();

    @Inject
    @Any
    private @Nullable Instance<PreSubmitDelivery> found;

    @Inject
    private Events events;

    @Inject
    private WebNode node;

    @Inject
    private ReadModel model;

    private SendLease turn;

    @Inject
    @SuppressWarnings("NullAway.Init")
    OutboxSender(Databases databases, Keyring keyring, ChainGateway chain, Clock clock, RandomGenerator random) {
        this.databases = databases;
        this.openings = new OpeningDelivery(databases);
        this.keyring = keyring;
        this.chain = chain;
        this.clock = clock;
        this.random = random;
    }

    /** For tests without a container: sets what is injected otherwise. */
    OutboxSender with(Events theirEvents, WebNode theirNode) {
        events = theirEvents;
        node = theirNode;
        ready();
        return this;
    }

    @PostConstruct
    void ready() {
        turn = new SendLease(databases, node, clock);
        enclosures = found == null ? List.of() : found.stream().toList();
    }

    /**
     * Sends waiting statements, unless another web node has the lease. True while statements are not certified yet, whichever node sends them; the
     * caller should then call again soon.
     */
    public boolean round(OrganisationId organisation) {
        List<OutboxRow> open = open(organisation);
        if (open.isEmpty()) {
            waitingSince.remove(organisation);
            turn.over(organisation);
            return false;
        }
        waitingSince.put(organisation, open.getFirst().createdAt());
        if (!turn.take(organisation)) {
            return true;
        }
        if (open.stream().anyMatch(row -> row.signedBatch() == null)) {
            signWaiting(organisation);
            open = open(organisation);
        }
        for (OutboxRow row : open) {
            if (!step(organisation, row)) {
                break;
            }
        }
        return true;
    }

    /** How long the oldest statement that the last rounds saw has waited to be final in its read model; 0 if none waits. */
    public long lagMillis() {
        long now = clock.millis();
        return now - waitingSince.values().stream().reduce(now, Math::min);
    }

    private List<OutboxRow> open(OrganisationId organisation) {
        return databases.of(
                organisation, session -> open(session, List.of(OutboxRow.State.WAITING, OutboxRow.State.SUBMITTED)));
    }

    private void signWaiting(OrganisationId organisation) {
        databases.of(organisation, session -> {
            if (turn.stillOurs(session)) {
                for (OutboxRow row : open(session, List.of(OutboxRow.State.WAITING))) {
                    if (row.signedBatch() == null) {
                        sign(session, organisation, row);
                    }
                }
            }
            return true;
        });
    }

    private void sign(Session session, OrganisationId organisation, OutboxRow row) {
        PartyKey key = session.find(PartyKey.class, row.partyId());
        long notAfter = Math.max(clock.millis(), chain.head().time()) + VALID_MILLIS;
        SecretKey secret = SecretKey.ofSeed(keyring.seed(session, organisation, key));
        SignedBatch batch = new BatchSigner(chain.genesis().chainId(), key.partyId(), key.keyId(), secret)
                .sign(OrganisationId.random(random).value(), notAfter, StatementText.read(row.statements()));
        row.signed(batch.batchId(), BatchBytes.write(batch), notAfter, clock.millis());
    }

    /** False when the rows after this one must wait. */
    private boolean step(OrganisationId organisation, OutboxRow row) {
        String batchId = row.batchId();
        byte[] bytes = row.signedBatch();
        if (batchId == null || bytes == null) {
            return false;
        }
        // read first: a batch that the chain does not have after a block of that time can never come
        boolean expired = chain.head().time() > row.notAfter();
        Outcome outcome = chain.outcome(batchId);
        if (outcome instanceof Outcome.Final certified) {
            finishIfOverlooked(organisation, row, certified.height());
            return true;
        } else if (outcome instanceof Outcome.Refused refused && isForGood(refused.refusal())) {
            refuse(organisation, row, refused.refusal());
            return true;
        } else if (outcome instanceof Outcome.Waiting && row.state() == OutboxRow.State.SUBMITTED) {
            return true;
        } else if (expired && !(outcome instanceof Outcome.Waiting)) {
            change(organisation, row, (session, stored) -> stored.unsign(clock.millis()));
            return false;
        }
        openings.deliver(organisation, row);
        enclose(organisation, row);
        return submit(organisation, row, BatchBytes.read(bytes));
    }

    /** A batch that only came too late, as after a long stop or a restore, is signed again. */
    private static boolean isForGood(Refusal refusal) {
        return refusal.reason() != Reason.EXPIRED;
    }

    /** Data of the first release may hold rows that the projection has passed and that are open all the same. */
    private void finishIfOverlooked(OrganisationId organisation, OutboxRow row, long height) {
        if (clock.millis() > row.notAfter()) {
            change(organisation, row, (session, stored) -> {
                if (model.cursor(session).height() >= height) {
                    stored.madeFinal(height, clock.millis());
                }
            });
        }
    }

    private void enclose(OrganisationId organisation, OutboxRow row) {
        if (enclosures.isEmpty()) {
            return;
        }
        OrganisationId tenant = databases.of(
                organisation,
                session -> new OrganisationId(
                        session.find(PartyKey.class, row.partyId()).tenantId()));
        List<Statement> statements = StatementText.read(row.statements());
        enclosures.forEach(enclosure -> enclosure.deliver(organisation, tenant, statements));
    }

    private boolean submit(OrganisationId organisation, OutboxRow row, SignedBatch batch) {
        Submission submission = chain.submit(batch);
        if (submission instanceof Submission.Refused refused && isForGood(refused.refusal())) {
            refuse(organisation, row, refused.refusal());
            return true;
        }
        if (submission instanceof Submission.Accepted) {
            change(organisation, row, (session, stored) -> stored.submitted(clock.millis()));
            return true;
        }
        return false;
    }

    /** Marks the row refused and publishes that, in one transaction. */
    private void refuse(OrganisationId organisation, OutboxRow row, Refusal refusal) {
        change(organisation, row, (session, stored) -> {
            stored.refused(refusal, clock.millis());
            events.publish(
                    session, new SubmissionRefused(stored.id(), stored.subject(), stored.reason(), stored.createdBy()));
        });
    }

    private void change(OrganisationId organisation, OutboxRow row, BiConsumer<Session, OutboxRow> change) {
        databases.of(organisation, session -> {
            // locked, because the projection may make it final at this moment
            OutboxRow stored = session.find(OutboxRow.class, row.id(), LockModeType.PESSIMISTIC_WRITE);
            boolean open = stored.state() == OutboxRow.State.WAITING || stored.state() == OutboxRow.State.SUBMITTED;
            // the outcome belongs to the batch that was asked for; the row may have been signed again meanwhile
            if (open && Objects.equals(stored.batchId(), row.batchId())) {
                change.accept(session, stored);
            }
            return true;
        });
    }

    private static List<OutboxRow> open(Session session, List<OutboxRow.State> states) {
        return session.createQuery("from OutboxRow r where r.state in (:states) order by r.id", OutboxRow.class)
                .setParameterList("states", states)
                .setMaxResults(ROWS_PER_ROUND)
                .list();
    }
}
