package com.jitrace.app.sync.outbox;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.outbox.OutboxGatheringWindow.WaitLimits;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Takes statements in the same transaction as the decision that made them. Each of them is then either certified by the chain or refused with a
 * reason.
 */
@ApplicationScoped
public class Outbox {
    private static final int PAGE_ROWS_MAX = 200;
    private static final QueryCache.Query<Boolean> ANY_OPEN = new QueryCache.Query<>("outbox");

    private static final int PARSED_CHARACTERS_MAX = 1 << 20;

    /** Each request of a busy organisation meets the same pending decisions. */
    private final LoadingCache<OutboxRepository.Unparsed, OnTheWay> parsed = Caffeine.newBuilder()
            .maximumWeight(PARSED_CHARACTERS_MAX)
            .weigher((OutboxRepository.Unparsed row, OnTheWay decision) ->
                    row.statements().length())
            .executor(Runnable::run)
            .build(OutboxRepository.Unparsed::parse);

    private final Databases databases;
    private final Clock clock;
    private final CurrentUser user;
    private final ChainAvailability chainAvailability;
    private final QueryCache cache;
    private final OutboxRepository outboxRepository;
    private final BlockingQueue<Change> changed = new LinkedBlockingQueue<>();

    @Inject
    Outbox(
            Databases databases,
            Clock clock,
            CurrentUser user,
            ChainAvailability chainAvailability,
            QueryCache cache,
            OutboxRepository outboxRepository) {
        this.cache = cache;
        this.databases = databases;
        this.clock = clock;
        this.user = user;
        this.chainAvailability = chainAvailability;
        this.outboxRepository = outboxRepository;
    }

    /**
     * Adds statements that one party signs as one batch; the returned row id identifies the decision. While the network certifies no blocks, only
     * background jobs may add statements, because their decisions were accepted earlier; all other callers get {@link
     * com.jitrace.app.sync.chainstatus.ChainUnavailableException}.
     */
    public long add(
            OrganisationId organisation,
            PartyId partyId,
            String subject,
            SignedInUser by,
            List<? extends Statement> statements) {
        return store(organisation, rowOf(partyId, subject, by, statements), WaitLimits.USUAL);
    }

    /** What one party signs as one batch. */
    public record Decision(PartyId partyId, String subject, SignedInUser by, List<Statement> statements) {}

    /** The same for small decisions of one organisation's users, with one statement; returns their ids in their order. */
    public List<Long> addAll(List<Decision> decisions) {
        List<Long> ids = outboxRepository.insertAll(decisions.stream()
                .map(one -> rowOf(one.partyId(), one.subject(), one.by(), one.statements()))
                .toList());
        databases.afterCommit(
                () -> decisions.forEach(one -> changed.add(new Change(one.by().organisation(), WaitLimits.USUAL))));
        return ids;
    }

    /** The same for a frequent decision that holds before it is certified, so that nobody waits for its block. */
    public long addUnhurried(PartyId partyId, String subject, SignedInUser by, List<? extends Statement> statements) {
        return store(by.organisation(), rowOf(partyId, subject, by, statements), WaitLimits.UNHURRIED);
    }

    private OutboxMessage rowOf(
            PartyId partyId, String subject, SignedInUser by, List<? extends Statement> statements) {
        if (user.origin().isRefusedAtStandstill()) {
            chainAvailability.mustBeOpen();
        }
        return new OutboxMessage(partyId, subject, List.copyOf(statements), by.accountId(), clock.millis());
    }

    /** The same for statements of an item's owner, who has no account: the party only carries them. */
    public long addForOwner(OrganisationId organisation, PartyId partyId, List<Statement> statements) {
        chainAvailability.mustBeOpen();
        return store(
                organisation,
                new OutboxMessage(partyId, "ownership", statements, "", clock.millis()),
                WaitLimits.USUAL);
    }

    /** The same for a statement that follows from an earlier decision, such as one that a restore has lost; it waits for the chain. */
    public long addAgain(OrganisationId organisation, PartyId partyId, Statement statement) {
        return addAgain(organisation, partyId, List.of(statement));
    }

    /** The same for several; the first gives the decision its subject. */
    public long addAgain(OrganisationId organisation, PartyId partyId, List<Statement> statements) {
        return store(
                organisation,
                new OutboxMessage(partyId, statements.getFirst().type(), statements, "", clock.millis()),
                WaitLimits.USUAL);
    }

    private long store(OrganisationId organisation, OutboxMessage row, WaitLimits limits) {
        long id = row.insert(outboxRepository);
        databases.afterCommit(() -> changed.add(new Change(organisation, limits)));
        return id;
    }

    public Optional<OutboxMessage> find(OrganisationId organisation, long id) {
        return databases.inTransaction(organisation, () -> outboxRepository.find(id));
    }

    /** A decision whose statements are certified, with what a correction must name. */
    public record Certified(String batchId, int firstEntry, PartyId partyId, List<Statement> statements) {
        /** The name of one of its statements on the chain, where other decisions may share the batch. */
        public ChainEntryReference entry(int statement) {
            return new ChainEntryReference(batchId, firstEntry + statement);
        }
    }

    /** The decision, if its statements are certified. */
    public Optional<Certified> certified(long id) {
        OutboxMessage row = outboxRepository.find(id).orElse(null);
        String batchId = row == null ? null : row.batchId();
        return row == null || batchId == null || row.state() != OutboxMessage.State.FINAL
                ? Optional.empty()
                : Optional.of(
                        new Certified(batchId, row.firstEntry(), row.partyId(), StatementCodec.read(row.statements())));
    }

    /**
     * A decision that the chain refused.
     *
     * @param detail the validators' message: "entry 0: …"
     */
    public record Refused(String detail, List<Statement> statements) {}

    /** The organisation's decisions, newest first. */
    public List<OutboxMessage> newest(OrganisationId organisation, int rowsMax) {
        return databases.inTransaction(organisation, () -> outboxRepository.newest(Math.min(rowsMax, PAGE_ROWS_MAX)));
    }

    /** Statements that a party decided and that are not certified yet. */
    public record OnTheWay(PartyId partyId, List<Statement> statements) {}

    /**
     * Returns all decisions that are not certified yet, oldest first. Sales, which can be many, are left out unless they may concern one of these
     * items. There is no limit, because the newest decision matters as much as the oldest.
     */
    public List<OnTheWay> onTheirWay(List<BatchItems> items) {
        return outboxRepository.decisions(items, Integer.MAX_VALUE).stream()
                .map(parsed::get)
                .toList();
    }

    /** Returns the same decisions for a caller that can do without them, or nothing if they are not fewer than the limit. */
    public Optional<List<OnTheWay>> allOnTheirWay(List<BatchItems> items, int limit) {
        return Optional.of(outboxRepository.decisions(items, limit))
                .filter(rows -> rows.size() < limit)
                .map(rows -> rows.stream().map(parsed::get).toList());
    }

    /** The statements of all of a party's decisions that are not certified yet, oldest first. Sales can be many. */
    public List<Statement> openOf(PartyId partyId, boolean withSales) {
        return outboxRepository.ofParty(partyId, withSales).stream()
                .flatMap(row -> parsed.get(row).statements().stream())
                .toList();
    }

    /** Whether any decision is not certified yet; those of another web node count after the {@link QueryCache}'s delay. */
    public boolean hasOpenRows() {
        return cache.get(ANY_OPEN, List.of(), outboxRepository::any);
    }

    /** Marks the decisions final whose batches are in a certified block. */
    public void markFinal(List<String> batchIds, long height) {
        outboxRepository.madeFinal(batchIds, height, clock.millis());
    }

    record Change(OrganisationId organisation, WaitLimits limits) {}

    void wake(OrganisationId organisation) {
        changed.add(new Change(organisation, WaitLimits.USUAL));
    }

    /** Waits for organisations that added statements, each once for every decision; empty after the timeout. */
    List<Change> awaitChanges(Duration timeout) throws InterruptedException {
        List<Change> all = new ArrayList<>();
        Optional.ofNullable(changed.poll(timeout.toNanos(), TimeUnit.NANOSECONDS))
                .ifPresent(all::add);
        changed.drainTo(all);
        return all;
    }
}
