package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The despatches in the open database, with the entries that shipped their goods. */
public interface DespatchRepository {
    /** A shipment can be taken back for three days. */
    Duration CORRECTED_WITHIN = Duration.ofDays(4);

    record Decided(long id, String despatch, String entry) {}

    Session session();

    default Optional<Despatch> find(String id) {
        return byId(Sql.ascii(id)).map(DespatchEntity::snapshot);
    }

    @HQL("from DespatchEntity where id = :id")
    Optional<DespatchEntity> byId(String id);

    /** Each change of a despatch begins with this, or with {@link #open}. */
    default Optional<DespatchEntity> lock(String id) {
        return RowLocks.lock(session(), DespatchEntity.class, Sql.ascii(id));
    }

    /** In the order of the ids; those that are gone are left out. */
    default List<Despatch> findAll(List<String> ids) {
        return session().findMultiple(DespatchEntity.class, ids).stream()
                .filter(Objects::nonNull)
                .map(DespatchEntity::snapshot)
                .toList();
    }

    /** The latest change first. */
    @HQL("from DespatchEntity where differs = true order by changedAt desc, id desc")
    SelectionQuery<DespatchEntity> differing();

    @HQL("select id from DespatchEntity where byUs and receiver = :party")
    List<String> idsSentTo(String party);

    default List<String> differingReceipts() {
        return differingReceiptsCountedAfter(Instant.EPOCH);
    }

    @HQL("select id from DespatchEntity where differs = true and not byUs and countedAt > :time")
    List<String> differingReceiptsCountedAfter(Instant time);

    /** At most two, which shows whether the name is ambiguous. */
    @HQL("from DespatchEntity where not byUs and (id = :id or number = :number) order by id limit 2")
    List<DespatchEntity> incoming(String id, String number);

    default List<Despatch> incomingByNumber(String number) {
        return incoming(Sql.ascii(number), number).stream()
                .map(DespatchEntity::snapshot)
                .toList();
    }

    default List<Despatch> incomingByOrder(String number) {
        return findAll(Sql.of(
                        "SELECT id FROM despatch WHERE NOT by_us AND CONCAT('\n', orders, '\n') LIKE ? LIMIT 2",
                        Sql.containing("\n" + number + "\n"))
                .texts(session()));
    }

    /** The numbers under which an entry has shipped goods from or to this organisation. */
    default Optional<DespatchAdvice> adviceOf(String entry) {
        // the sender's rows get the name of their entry a moment after its block
        Sql ofEntry = Sql.of(
                "e.entry = ? OR e.entry IS NULL AND CONCAT(o.batch_id, ':', o.first_entry + e.statement_index) = ?",
                entry,
                entry);
        return Sql.of(
                        "SELECT e.order_number, d.number FROM despatch_entry e JOIN despatch d ON d.id = e.despatch_id LEFT JOIN outbox o ON o.id = e.outbox_id WHERE ?",
                        ofEntry)
                .list(session(), row -> DespatchAdvice.of(row.getString("order_number"), row.getString("number")))
                .stream()
                .findFirst();
    }

    /** The despatch number, or else the order number, of those of these entries that have one. */
    default Map<String, String> numbersOf(Collection<String> entries) {
        Sql rows = Sql.of(
                "IF(d.number = '', e.order_number, d.number) AS paper_number FROM despatch_entry e JOIN despatch d ON d.id = e.despatch_id");
        return Sql.of(
                        "SELECT e.entry, ? WHERE e.entry IN (?) UNION SELECT CONCAT(o.batch_id, ':', o.first_entry + e.statement_index), ?"
                                + " JOIN outbox o ON o.id = e.outbox_id WHERE e.entry IS NULL AND o.batch_id IS NOT NULL",
                        rows,
                        entries,
                        rows)
                .list(session(), row -> Map.entry(row.getString("entry"), row.getString("paper_number")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Adds the despatch unless it exists, and locks it. An upsert, because two shipments can name a new despatch at the same time. */
    default DespatchEntity open(String id, boolean byUs, String sender, PartyId receiver, String number, long now) {
        Sql.of(
                        "INSERT INTO despatch (id, by_us, sender, receiver, number, created_at, changed_at, orders, shipped, counted, advice_lines, differences)"
                                + " VALUES (?, '', '', '', '[]', '[]') ON DUPLICATE KEY UPDATE changed_at = ?",
                        List.of(id, byUs, sender, receiver, number, now, now),
                        now)
                .execute(session());
        return lock(id).orElseThrow();
    }

    /** The order number by the name of each certified entry. */
    default Map<String, String> entries(String id) {
        return Sql.of("SELECT entry, order_number FROM despatch_entry WHERE despatch_id = ? AND entry <> ''", id)
                .list(session(), row -> Map.entry(row.getString("entry"), row.getString("order_number")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    default void addEntries(String id, Map<String, String> entries) {
        Set<String> known = entries(id).keySet();
        Sql.insert(
                session(),
                "INSERT INTO despatch_entry (despatch_id, entry, order_number)",
                entries.entrySet().stream()
                        .filter(one -> !known.contains(one.getKey()))
                        .map(one -> List.of(id, one.getKey(), one.getValue()))
                        .toList(),
                "");
    }

    default boolean hasEntries(String id) {
        return hasEntry(id, "TRUE");
    }

    /** Whether the chain has yet to decide on one of its shipments. */
    default boolean hasPendingEntry(String id) {
        return hasEntry(id, "entry IS NULL");
    }

    private boolean hasEntry(String id, String condition) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM despatch_entry WHERE despatch_id = ? AND " + condition + ")", id)
                        .number(session())
                == 1;
    }

    default boolean isAnyUnsettled() {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM despatch_entry WHERE entry IS NULL) OR EXISTS (SELECT 1 FROM despatch WHERE differs = TRUE)")
                        .number(session())
                == 1;
    }

    /** Returns their despatches. */
    default List<String> nameDecidedEntries() {
        List<Decided> decided = Sql.of(
                        "SELECT e.id, e.despatch_id, IF(o.state = 'FINAL', CONCAT(o.batch_id, ':', o.first_entry + e.statement_index), '')"
                                + " AS entry FROM despatch_entry e STRAIGHT_JOIN outbox o ON o.id = e.outbox_id WHERE e.entry IS NULL AND o.state IN ('FINAL', 'REFUSED')")
                .list(
                        session(),
                        row -> new Decided(row.getLong("id"), row.getString("despatch_id"), row.getString("entry")));
        decided.forEach(one -> Sql.of("UPDATE despatch_entry SET entry = ? WHERE id = ?", one.entry(), one.id())
                .execute(session()));
        return decided.stream().map(Decided::despatch).distinct().toList();
    }

    /** Any entry can mend a difference, but only a correction can make one. */
    default List<String> touched(EntryCertifiedEvent entry) {
        long since = entry.act().equals("correct") ? entry.blockTime() - CORRECTED_WITHIN.toMillis() : Long.MAX_VALUE;
        return Sql.of(
                        "SELECT id FROM despatch d WHERE (differs = TRUE OR differs = FALSE AND changed_at > ?)"
                                + " AND EXISTS (SELECT 1 FROM (?) e WHERE LOCATE(CONCAT(e.ref, '/'), CONCAT(d.shipped, d.counted)) > 0)",
                        since,
                        MovementStepQueries.batchesOfEntry(entry.entry()))
                .texts(session());
    }

    default void insertEntries(List<List<?>> rows) {
        Sql.insert(
                session(),
                "INSERT INTO despatch_entry (despatch_id, order_number, outbox_id, statement_index)",
                rows,
                "");
    }
}
