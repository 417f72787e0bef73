package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.document.Document;
import com.jitrace.app.sync.document.Opening;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Takes statements in the same transaction as the decision that made them. Each of them is then either certified by the chain or refused with a
 * reason.
 */
@ApplicationScoped
public class Outbox {
    private static final int PAGE_ROWS_MAX = 200;

    private final Databases databases;
    private final Clock clock;
    private final RandomGenerator chance;
    private final BlockingQueue<OrganisationId> changed = new LinkedBlockingQueue<>();

    @Inject
    private CurrentUser user;

    @Inject
    private ChainAvailability entrance;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Outbox(Databases databases, Clock clock, RandomGenerator chance) {
        this.databases = databases;
        this.clock = clock;
        this.chance = chance;
    }

    /**
     * Adds statements that one party signs as one batch; the returned row id identifies the decision. While the network certifies no blocks, only
     * background jobs may add statements, because their decisions were accepted earlier; all other callers get {@link
     * com.jitrace.app.sync.chainstatus.ChainUnavailable}.
     */
    public long add(
            Session session,
            OrganisationId organisation,
            String partyId,
            String subject,
            SignedIn by,
            List<? extends Statement> statements) {
        if (user.origin().isRefusedAtStandstill()) {
            entrance.mustBeOpen();
        }
        return store(
                session,
                organisation,
                new OutboxRow(
                        partyId,
                        subject,
                        StatementText.write(List.copyOf(statements)),
                        by.accountId(),
                        clock.millis()));
    }

    /** The same for statements of an item's owner, who has no account: the party only carries them. */
    public long carry(Session session, OrganisationId organisation, String partyId, List<Statement> statements) {
        entrance.mustBeOpen();
        return store(
                session,
                organisation,
                new OutboxRow(partyId, "ownership", StatementText.write(statements), "", clock.millis()));
    }

    private long store(Session session, OrganisationId organisation, OutboxRow row) {

        session.persist(row);
        databases.afterCommit(() -> changed.add(organisation));
        return row.id();
    }

    /** Commits to a value: stores its salt and content, and returns the commitment for the chain. */
    public String commit(Session session, CanonicalJson value) {
        byte[] salt = new byte[com.jitrace.chain.merkle.Opening.SALT_BYTES];
        chance.nextBytes(salt);
        String commitment = new com.jitrace.chain.merkle.Opening(salt, value.canonical())
                .commitment()
                .hex();
        session.persist(new Opening(commitment, salt, value.toString(), clock.millis()));
        return commitment;
    }

    /** Stores a document and returns its SHA-256 for the chain; the same document twice is one row. */
    public String keep(Session session, CanonicalJson document) {
        String hash = Hash.over(document.canonical()).hex();
        if (session.find(Document.class, hash) == null) {
            session.persist(new Document(hash, document.toString(), clock.millis()));
        }
        return hash;
    }

    /** The document with this SHA-256, if this database has it. */
    public Optional<CanonicalJson> document(Session session, String hash) {
        return Optional.ofNullable(session.find(Document.class, hash))
                .map(found -> CanonicalJson.parse(found.content().getBytes(StandardCharsets.UTF_8)));
    }

    /** Salt and content of a commitment, unless they were erased. */
    public Optional<Opening> opening(Session session, String commitment) {
        return Optional.ofNullable(session.find(Opening.class, commitment));
    }

    /** Loads many openings in one query, so that {@link #opening} finds them in the session. */
    public void remember(Session session, Collection<String> commitments) {
        session.byMultipleIds(Opening.class).multiLoad(List.copyOf(commitments));
    }

    public Optional<OutboxRow> find(OrganisationId organisation, long id) {
        return databases.of(organisation, session -> Optional.ofNullable(session.find(OutboxRow.class, id)));
    }

    /** A decision whose statements are certified, with what a correction must name. */
    public record Certified(String batchId, String partyId, List<Statement> statements) {}

    /** The decision, if its statements are certified. */
    public Optional<Certified> certified(Session session, long id) {
        OutboxRow row = session.find(OutboxRow.class, id);
        String batchId = row == null ? null : row.batchId();
        return row == null || batchId == null || row.state() != OutboxRow.State.FINAL
                ? Optional.empty()
                : Optional.of(new Certified(batchId, row.partyId(), StatementText.read(row.statements())));
    }

    /**
     * A decision that the chain refused.
     *
     * @param detail the validators' message: "entry 0: …"
     */
    public record Refused(String detail, List<Statement> statements) {}

    /** The decision, if the chain refused it. */
    public Optional<Refused> refused(Session session, long id) {
        return Optional.ofNullable(session.find(OutboxRow.class, id))
                .filter(row -> row.state() == OutboxRow.State.REFUSED)
                .map(row -> new Refused(row.detail(), StatementText.read(row.statements())));
    }

    /** The organisation's decisions, newest first. */
    public List<OutboxRow> newest(OrganisationId organisation, int rowsMax) {
        return databases.of(
                organisation,
                session -> session.createQuery("from OutboxRow r order by r.id desc", OutboxRow.class)
                        .setMaxResults(Math.min(rowsMax, PAGE_ROWS_MAX))
                        .list());
    }

    /** The statements of these decisions, by their id. */
    public Map<Long, List<Statement>> statements(Session session, List<Long> ids) {
        return session.findMultiple(OutboxRow.class, ids).stream()
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(OutboxRow::id, row -> StatementText.read(row.statements())));
    }

    /** Statements that a party decided and that are not certified yet. */
    public record OnTheWay(String partyId, List<Statement> statements) {}

    /** Statements that are not certified yet, oldest decision first; of at most {@code rowsMax} decisions. */
    public List<List<Statement>> onTheirWay(Session session, int rowsMax) {
        return decisionsOnTheirWay(session, rowsMax).stream()
                .map(OnTheWay::statements)
                .toList();
    }

    /** Like {@link #onTheirWay}, with the party that signs each decision. */
    public List<OnTheWay> decisionsOnTheirWay(Session session, int rowsMax) {
        return session
                // the states are literals because Hibernate would translate a query with a list parameter again for
                // every verdict
                .createQuery("from OutboxRow r where r.state in (WAITING, SUBMITTED) order by r.id", OutboxRow.class)
                .setMaxResults(Math.min(rowsMax, PAGE_ROWS_MAX))
                .list()
                .stream()
                .map(row -> new OnTheWay(row.partyId(), StatementText.read(row.statements())))
                .toList();
    }

    /** Marks the decisions final whose batches are in a certified block. */
    public void markFinal(Session session, List<String> batchIds, long height) {
        if (batchIds.isEmpty()) {
            return;
        }
        session.createQuery("from OutboxRow r where r.batchId in (:ids)", OutboxRow.class)
                .setParameterList("ids", batchIds)
                .list()
                .forEach(row -> row.madeFinal(height, clock.millis()));
    }

    /** Waits for an organisation that added statements; empty after the timeout. */
    Optional<OrganisationId> awaitChange(long timeoutMillis) throws InterruptedException {
        return Optional.ofNullable(changed.poll(timeoutMillis, TimeUnit.MILLISECONDS));
    }
}
