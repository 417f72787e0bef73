package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.signing.SignedBatch;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The rows of an outbox that are not final, refused or held, in the caller's transaction. Rows that share a signed batch change together. */
@Dependent
public class OutboxRepository {
    private static final int SEARCHED_ROWS_MAX = 100_000;

    /** The {@code open_item} of an open row that does anything but sell items with one index. */
    static final int NO_SINGLE_ITEM = -1;

    /** The {@code sold_ref} of a basket: a row that only sells, but items of several batches of codes. */
    static final String SEVERAL_BATCHES = "*";

    /** Searching the text of each basket for more batches would take longer than reading all baskets. */
    private static final int SEARCHED_BATCHES_MAX = 20;

    /** For more ranges, the pending single sales between them are read too. */
    private static final int SEARCHED_RANGES_MAX = 64;

    private static final int DETAIL_CHARACTERS_MAX = 500;
    private static final String IS_OPEN = "state IN ('WAITING', 'SUBMITTED')";

    /** Without the hint the server may read the whole table in the order of its ids. */
    private static final String OPEN = " FROM outbox FORCE INDEX (outbox_state) WHERE " + IS_OPEN;

    /**
     * A signed batch, or a row that is not signed yet.
     *
     * @param id of its first row
     * @param batchId "" while it is not signed
     * @param notAfter the last time of a block that may hold it
     * @param onlySells whether it may share a batch, and may overtake one
     */
    record Head(
            long id,
            PartyId partyId,
            String batchId,
            boolean submitted,
            long notAfter,
            boolean onlySells,
            long openSince) {
        boolean isSigned() {
            return !batchId.isEmpty();
        }
    }

    /** @param characters of its statements as they are stored */
    record Decision(
            long id,
            PartyId partyId,
            List<Statement> statements,
            int characters,
            boolean onlySells,
            String subject,
            String createdBy) {}

    private final Session session;

    @Inject
    OutboxRepository(Session session) {
        this.session = session;
    }

    boolean any() {
        return Sql.of("SELECT EXISTS (SELECT 1" + OPEN + ")").number(session) == 1;
    }

    /** A decision as it is stored. */
    record Unparsed(PartyId partyId, String statements) {
        Outbox.OnTheWay parse() {
            return new Outbox.OnTheWay(partyId, StatementCodec.read(statements));
        }
    }

    List<Unparsed> decisions(List<BatchItems> items, int rowsMax) {
        Map<String, IntSummaryStatistics> ends = new TreeMap<>();
        for (BatchItems some : items) {
            IntSummaryStatistics ofBatch = ends.computeIfAbsent(some.batch(), first -> new IntSummaryStatistics());
            ofBatch.accept(some.ranges().ranges().getFirst().first());
            ofBatch.accept(some.ranges().last());
        }
        List<Sql> wanted = new ArrayList<>(List.of(Sql.of("sold_ref = ''")));
        ends.forEach((ref, hull) -> wanted.add(Sql.of(
                "sold_first <= ? AND sold_last >= ? AND (sold_ref = ? OR ?)",
                hull.getMax(),
                hull.getMin(),
                ref,
                Sql.of("sold_ref = ?", SEVERAL_BATCHES)
                        .andIf(
                                ends.size() <= SEARCHED_BATCHES_MAX,
                                "statements LIKE ?",
                                Sql.containing('"' + ref + '"')))));
        List<Sql> indexed = new ArrayList<>(List.of(Sql.of("open_item = ?", NO_SINGLE_ITEM)));
        List<IndexRanges.Range> ranges =
                items.stream().flatMap(some -> some.ranges().ranges().stream()).toList();
        if (ranges.size() <= SEARCHED_RANGES_MAX) {
            ranges.forEach(range -> indexed.add(Sql.of("open_item BETWEEN ? AND ?", range.first(), range.last())));
        } else {
            ends.values()
                    .forEach(hull -> indexed.add(Sql.of("open_item BETWEEN ? AND ?", hull.getMin(), hull.getMax())));
        }
        return Sql.of(
                        "SELECT party_id, statements FROM outbox FORCE INDEX (outbox_open_item) WHERE (?) AND "
                                + IS_OPEN + " AND (?) ORDER BY id LIMIT ?",
                        Sql.joined(" OR ", indexed),
                        Sql.joined(" OR ", wanted),
                        rowsMax)
                .list(session, Unparsed.class);
    }

    List<Unparsed> ofParty(PartyId partyId, boolean withSales) {
        return Sql.of(
                        "SELECT party_id, statements FROM outbox FORCE INDEX (outbox_open_item) WHERE ? AND " + IS_OPEN
                                + " AND party_id = ? ORDER BY id",
                        withSales
                                ? Sql.of("open_item >= ?", NO_SINGLE_ITEM)
                                : Sql.of("open_item = ? AND sold_ref = ''", NO_SINGLE_ITEM),
                        partyId)
                .list(session, Unparsed.class);
    }

    /** Oldest first. */
    List<Head> heads(Set<Long> except, int rowsMax) {
        return Sql.of(
                        "SELECT id, party_id, COALESCE(batch_id, '') AS batch_id, state = 'SUBMITTED' AS submitted, not_after, sold_ref <> '' AS only_sells, GREATEST(created_at, resumed_at) AS open_since"
                                + OPEN + " AND ? ORDER BY id LIMIT ?",
                        Sql.of("first_entry = 0").andIf(!except.isEmpty(), "id NOT IN (?)", except),
                        rowsMax)
                .list(session, Head.class);
    }

    /** Those of these rows that are still open and not signed, oldest first. Only the holder of the locked lease may ask. */
    List<Decision> unsigned(List<Long> ids) {
        return read(ids, Sql.of("batch_id IS NULL"));
    }

    /** The open rows of a batch, locked, oldest first. */
    List<Decision> of(String batchId) {
        return read(ids(List.of(batchId)), Sql.of("batch_id = ?", batchId));
    }

    private List<Decision> read(List<Long> ids, Sql condition) {
        return Sql.of(
                        "SELECT id, party_id, statements, sold_ref <> '' AS only_sells, subject, created_by FROM outbox FORCE INDEX (PRIMARY) WHERE id IN (?) AND ? AND "
                                + IS_OPEN + " ORDER BY id FOR UPDATE",
                        ids,
                        condition)
                .list(session, row -> {
                    String text = row.getString("statements");
                    return new Decision(
                            row.getLong("id"),
                            new PartyId(row.getString("party_id")),
                            StatementCodec.read(text),
                            text.length(),
                            row.getBoolean("only_sells"),
                            row.getString("subject"),
                            row.getString("created_by"));
                });
    }

    /** The number of rows in these batches. */
    int count(List<String> batchIds) {
        return ids(batchIds).size();
    }

    /** The first of these batches, and the others up to this size; only those that are still open. */
    List<SignedBatch> bytes(List<Head> batches, int bytesOfOthersMax) {
        return Sql.of(
                        "SELECT signed_batch FROM outbox FORCE INDEX (PRIMARY) WHERE ? AND (id = ? OR LENGTH(signed_batch) <= ?)",
                        stillOpen(batches),
                        batches.getFirst().id(),
                        bytesOfOthersMax)
                .list(session, row -> SignedBatchCodec.read(row.getBytes("signed_batch")));
    }

    private static Sql stillOpen(List<Head> batches) {
        return Sql.of(
                "id IN (?) AND batch_id IN (?) AND " + IS_OPEN,
                batches.stream().map(Head::id).toList(),
                batches.stream().map(Head::batchId).toList());
    }

    void signed(List<Decision> decisions, SignedBatch batch, long notAfter, long now) {
        List<Sql> places = new ArrayList<>();
        int place = 0;
        for (Decision decision : decisions) {
            places.add(Sql.of("WHEN ? THEN ?", decision.id(), place));
            place += decision.statements().size();
        }
        Sql.of(
                        "UPDATE outbox FORCE INDEX (PRIMARY) SET state = 'WAITING', batch_id = ?, not_after = ?, changed_at = ?, first_entry = CASE id ? END, signed_batch = IF(id = ?, ?, NULL) WHERE id IN (?)",
                        batch.batchId(),
                        notAfter,
                        now,
                        Sql.joined(" ", places),
                        decisions.getFirst().id(),
                        SignedBatchCodec.write(batch),
                        decisions.stream().map(Decision::id).toList())
                .execute(session);
    }

    /** Removes the signature after the batch expired without being certified; the statements will be signed again. */
    void unsign(String batchId, long now) {
        change(
                List.of(batchId),
                Sql.of("state = 'WAITING', batch_id = NULL, signed_batch = NULL, not_after = 0, first_entry = 0"),
                now);
    }

    /** Only the first row of each is marked, because only it is asked. */
    void submitted(List<Head> batches, long now) {
        Sql.of(
                        "UPDATE outbox FORCE INDEX (PRIMARY) SET state = 'SUBMITTED', changed_at = ? WHERE ?",
                        now,
                        stillOpen(batches))
                .execute(session);
    }

    /** The chain has the signed bytes from now on. */
    void madeFinal(List<String> batchIds, long height, long now) {
        change(
                batchIds,
                Sql.of("state = 'FINAL', open_item = NULL, height = ?, signed_batch = NULL", height),
                now,
                Sql.of("state <> 'FINAL'"));
    }

    /** @param refusal whose entry is counted from the decision's first statement */
    void refused(Decision decision, BatchRefusal refusal, long now) {
        String text = (refusal.entry() >= 0 ? "entry " + refusal.entry() + ": " : "") + refusal.detail();
        Sql.of(
                        "UPDATE outbox SET state = 'REFUSED', open_item = NULL, reason = ?, detail = ?, signed_batch = NULL, changed_at = ? WHERE id = ?",
                        refusal.reason().name(),
                        text.substring(0, Math.min(text.length(), DETAIL_CHARACTERS_MAX)),
                        now,
                        decision.id())
                .execute(session);
    }

    private void change(List<String> batchIds, Sql changes, long now) {
        change(batchIds, changes, now, Sql.of(IS_OPEN));
    }

    /** Locks by id, because a lock in the index of batches would hold up new rows. The conditions are asked again of the locked rows. */
    private void change(List<String> batchIds, Sql changes, long now, Sql condition) {
        List<Long> ids = batchIds.isEmpty() ? List.of() : ids(batchIds);
        if (!ids.isEmpty()) {
            Sql.of(
                            "UPDATE outbox FORCE INDEX (PRIMARY) SET ?, changed_at = ? WHERE id IN (?) AND batch_id IN (?) AND ?",
                            changes,
                            now,
                            ids,
                            batchIds,
                            condition)
                    .execute(session);
        }
    }

    private List<Long> ids(List<String> batchIds) {
        return Sql.of("SELECT id FROM outbox WHERE batch_id IN (?)", batchIds).list(session, row -> row.getLong("id"));
    }

    /** Changes of the key first, so that a long list cannot hide a veto; then the oldest. */
    public List<PendingCountersignatureService.HeldDecision> firstHeld(int rowsMax) {
        return readHeld(Sql.of(
                "ORDER BY subject IN (?) DESC, id LIMIT ?", PendingCountersignatureService.KEY_CHANGES, rowsMax));
    }

    public long countHeld() {
        return Sql.of("SELECT COUNT(*) FROM outbox WHERE state = 'HELD'").number(session);
    }

    /** Whether an earlier decision was held since this time, and still is. */
    public boolean anyHeldBefore(long id, long since) {
        return !readHeld(Sql.of("AND id < ? AND changed_at >= ? LIMIT 1", id, since))
                .isEmpty();
    }

    /** Empty unless it is held. */
    public Optional<PendingCountersignatureService.HeldDecision> lockHeld(long id) {
        return readHeld(Sql.of("AND id = ? FOR UPDATE", id)).stream().findFirst();
    }

    /** Whether the organisation has a decision with this subject that was not refused. */
    public boolean hasAny(String subject) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM outbox WHERE subject = ? AND state <> 'REFUSED')", subject)
                        .number(session)
                == 1;
    }

    /** One that is no longer stored was certified long ago. */
    public OutboxMessage.State state(long id) {
        return Optional.ofNullable(session.find(OutboxMessage.class, id))
                .map(OutboxMessage::state)
                .orElse(OutboxMessage.State.FINAL);
    }

    /** The decision, if the chain refused it. */
    public Optional<Outbox.Refused> refused(long id) {
        return Optional.ofNullable(session.find(OutboxMessage.class, id))
                .filter(row -> row.state() == OutboxMessage.State.REFUSED)
                .map(row -> new Outbox.Refused(row.detail(), StatementCodec.read(row.statements())));
    }

    /** The statements of these decisions, by their id. */
    public Map<Long, List<Statement>> statements(List<Long> ids) {
        return session.findMultiple(OutboxMessage.class, ids).stream()
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(OutboxMessage::id, row -> StatementCodec.read(row.statements())));
    }

    /** The packings that are not certified yet. */
    public List<PackGoodsStatement> openPackings() {
        return Sql.of("SELECT statements FROM outbox WHERE state IN ('WAITING', 'SUBMITTED') AND subject = 'pack'")
                .texts(session)
                .stream()
                .flatMap(text -> StatementCodec.read(text).stream())
                .filter(PackGoodsStatement.class::isInstance)
                .map(PackGoodsStatement.class::cast)
                .toList();
    }

    /** Stores them and returns their ids, without the cost of entities. */
    List<Long> insertAll(List<OutboxMessage> rows) {
        return Sql.insertedIds(
                session,
                "INSERT INTO outbox (party_id, subject, statements, state, sold_ref, sold_first, sold_last, open_item, created_by, created_at, changed_at)",
                rows.stream().map(OutboxMessage::columns).toList());
    }

    WorkLease lockLease() {
        return RowLocks.lock(session, OutboxLease.class, OutboxLease.ONLY)
                .orElseThrow()
                .lease();
    }

    public Optional<OutboxMessage> find(long id) {
        return Optional.ofNullable(session.find(OutboxMessage.class, id));
    }

    void hold(long id, List<Statement> unsigned, long now) {
        Sql.of(
                        "UPDATE outbox SET state = 'HELD', statements = ?, open_item = NULL, batch_id = NULL, signed_batch = NULL, not_after = 0, changed_at = ? WHERE id = ?",
                        StatementCodec.write(unsigned),
                        now,
                        id)
                .execute(session);
    }

    void setStatements(long id, List<Statement> signed) {
        Sql.of("UPDATE outbox SET statements = ? WHERE id = ?", StatementCodec.write(signed), id)
                .execute(session);
    }

    void decline(long id, long now) {
        Sql.of(
                        "UPDATE outbox SET state = 'REFUSED', reason = ?, changed_at = ? WHERE id = ?",
                        PendingCountersignatureService.DECLINED,
                        now,
                        id)
                .execute(session);
    }

    boolean hasOpenOfSubjects(List<String> subjects) {
        return Sql.of(
                                "SELECT COUNT(*) FROM outbox WHERE state IN ('WAITING', 'SUBMITTED') AND subject IN (?)",
                                subjects)
                        .number(session)
                > 0;
    }

    List<PendingCountersignatureService.HeldDecision> lockHeldOfSubjects(List<String> subjects) {
        return readHeld(Sql.of("AND subject IN (?) FOR UPDATE", subjects));
    }

    List<PendingCountersignatureService.HeldDecision> lockAllHeld() {
        return readHeld(Sql.of("FOR UPDATE"));
    }

    /** The newest certified decisions of these kinds. No index has the time, so it looks only at so many rows. */
    public List<Long> certifiedSince(Collection<String> subjects, long since, int rowsMax) {
        return Sql.of(
                        "SELECT id FROM outbox WHERE id > (SELECT MAX(id) FROM outbox) - ? AND state = 'FINAL' AND subject IN (?) AND created_at >= ? ORDER BY id DESC LIMIT ?",
                        SEARCHED_ROWS_MAX,
                        subjects,
                        since,
                        rowsMax)
                .list(session, row -> row.getLong("id"));
    }

    List<OutboxMessage> newest(int rowsMax) {
        return session.createQuery("from OutboxMessage r order by r.id desc", OutboxMessage.class)
                .setMaxResults(rowsMax)
                .list();
    }

    private List<PendingCountersignatureService.HeldDecision> readHeld(Sql rest) {
        return Sql.of(
                        "SELECT id, party_id, subject, statements, created_by, created_at FROM outbox WHERE state = 'HELD' ?",
                        rest)
                .list(
                        session,
                        row -> new PendingCountersignatureService.HeldDecision(
                                row.getLong("id"),
                                new PartyId(row.getString("party_id")),
                                row.getString("subject"),
                                StatementCodec.read(row.getString("statements")),
                                row.getString("created_by"),
                                row.getLong("created_at")));
    }

    void resume(long id, long now) {
        Sql.of(
                        "UPDATE outbox SET state = 'WAITING', open_item = ?, resumed_at = ?, changed_at = ? WHERE id = ?",
                        NO_SINGLE_ITEM,
                        now,
                        now,
                        id)
                .execute(session);
    }
}
