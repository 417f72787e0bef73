package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.DespatchAdvice.AdviceLine;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The despatches of an organisation, in the caller's transaction. */
@Dependent
public class DespatchRepository {
    /** A shipment can be taken back for three days. */
    private static final Duration CORRECTED_WITHIN = Duration.ofDays(4);

    record Decided(long id, String despatch, String entry) {}

    private static final Jsonb JSON = JsonbBuilder.create();

    /** @param height the receiver's last block at its first count */
    record Count(ItemSet pieces, int unidentified, long height, long at) {
        static final Count NONE = new Count(ItemSet.NONE, 0, 0, 0);
    }

    private final Session session;

    @Inject
    DespatchRepository(Session session) {
        this.session = session;
    }

    /** The numbers under which an entry has shipped goods from or to this organisation. */
    public Optional<DespatchAdvice> adviceOf(String entry) {
        // the sender's rows get the name of their entry a moment after its block
        Sql ofEntry = Sql.of(
                "e.entry = ? OR e.entry IS NULL AND CONCAT(o.batch_id, ':', o.first_entry + e.statement_index) = ?",
                entry,
                entry);
        return Sql.of(
                        "SELECT e.order_number, d.number FROM despatch_entry e JOIN despatch d ON d.id = e.despatch_id LEFT JOIN outbox o ON o.id = e.outbox_id WHERE ?",
                        ofEntry)
                .list(session, row -> DespatchAdvice.of(row.getString("order_number"), row.getString("number")))
                .stream()
                .findFirst();
    }

    /** The despatch number, or else the order number, of those of these entries that have one. */
    public Map<String, String> numbersOf(Collection<String> entries) {
        Sql rows = Sql.of(
                "IF(d.number = '', e.order_number, d.number) AS paper_number FROM despatch_entry e JOIN despatch d ON d.id = e.despatch_id");
        return Sql.of(
                        "SELECT e.entry, ? WHERE e.entry IN (?) UNION SELECT CONCAT(o.batch_id, ':', o.first_entry + e.statement_index), ?"
                                + " JOIN outbox o ON o.id = e.outbox_id WHERE e.entry IS NULL AND o.batch_id IS NOT NULL",
                        rows,
                        entries,
                        rows)
                .list(session, row -> Map.entry(row.getString("entry"), row.getString("paper_number")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    List<Despatch> where(Sql rest) {
        return Sql.of("SELECT * FROM despatch WHERE ?", rest).list(session, DespatchRepository::read);
    }

    Optional<Despatch> find(String id) {
        return where(Sql.of("id = ?", Sql.ascii(id))).stream().findFirst();
    }

    Optional<Despatch> lock(String id) {
        return where(Sql.of("id = ? FOR UPDATE", Sql.ascii(id))).stream().findFirst();
    }

    /** Adds the despatch unless it exists, and locks it. */
    Despatch open(String id, boolean byUs, String sender, String receiver, String number, long now) {
        Sql.of(
                        "INSERT INTO despatch (id, by_us, sender, receiver, number, created_at, changed_at, orders, shipped, counted, advice_lines, differences)"
                                + " VALUES (?, '', '', '', '[]', '[]') ON DUPLICATE KEY UPDATE changed_at = ?",
                        List.of(id, byUs, sender, receiver, number, now, now),
                        now)
                .execute(session);
        return lock(id).orElseThrow();
    }

    void setAdvice(String id, List<String> orders, List<AdviceLine> lines) {
        Sql.of(
                        "UPDATE despatch SET orders = ?, advice_lines = ? WHERE id = ?",
                        String.join("\n", orders),
                        JSON.toJson(lines),
                        id)
                .execute(session);
    }

    void setShipped(String id, ItemSet shipped, long countedAt) {
        Sql.of(
                        "UPDATE despatch SET shipped = ?, counted_at = GREATEST(counted_at, ?) WHERE id = ?",
                        written(shipped),
                        countedAt,
                        id)
                .execute(session);
    }

    void setDifferences(String id, List<DespatchDifference> differences) {
        Sql.of(
                        "UPDATE despatch SET differences = ?, differs = ?, revision = revision + 1 WHERE id = ?",
                        JSON.toJson(differences),
                        !differences.isEmpty(),
                        id)
                .execute(session);
    }

    /** Locks the despatch. */
    Count count(String id) {
        return Sql.of(
                        "SELECT counted, unidentified, counted_height, counted_at FROM despatch WHERE id = ? FOR UPDATE",
                        id)
                .list(
                        session,
                        row -> new Count(
                                ItemSet.of(stretches(row.getString("counted"))),
                                row.getInt("unidentified"),
                                row.getLong("counted_height"),
                                row.getLong("counted_at")))
                .stream()
                .findFirst()
                .orElse(Count.NONE);
    }

    void setCount(String id, Count count) {
        Sql.of(
                        "UPDATE despatch SET counted = ?, unidentified = ?, counted_height = ?, counted_at = ? WHERE id = ?",
                        written(count.pieces()),
                        count.unidentified(),
                        count.height(),
                        count.at(),
                        id)
                .execute(session);
    }

    /** The order number by the name of each certified entry. */
    Map<String, String> entries(String id) {
        return Sql.of("SELECT entry, order_number FROM despatch_entry WHERE despatch_id = ? AND entry <> ''", id)
                .list(session, row -> Map.entry(row.getString("entry"), row.getString("order_number")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    void addEntries(String id, Map<String, String> entries) {
        Set<String> known = entries(id).keySet();
        Sql.insert(
                session,
                "INSERT INTO despatch_entry (despatch_id, entry, order_number)",
                entries.entrySet().stream()
                        .filter(one -> !known.contains(one.getKey()))
                        .map(one -> List.of(id, one.getKey(), one.getValue()))
                        .toList(),
                "");
    }

    boolean hasEntries(String id) {
        return hasEntry(id, "TRUE");
    }

    /** Whether the chain has yet to decide on one of its shipments. */
    boolean hasPendingEntry(String id) {
        return hasEntry(id, "entry IS NULL");
    }

    private boolean hasEntry(String id, String condition) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM despatch_entry WHERE despatch_id = ? AND " + condition + ")", id)
                        .number(session)
                == 1;
    }

    private static Despatch read(ResultSet row) throws SQLException {
        return new Despatch(
                row.getString("id"),
                row.getBoolean("by_us"),
                row.getString("sender"),
                row.getString("receiver"),
                row.getString("number"),
                row.getString("orders").lines().toList(),
                List.of(JSON.fromJson(row.getString("advice_lines"), AdviceLine[].class)),
                stretches(row.getString("shipped")),
                row.getLong("counted_at"),
                List.of(JSON.fromJson(row.getString("differences"), DespatchDifference[].class)),
                row.getInt("revision"),
                row.getLong("created_at"),
                row.getLong("changed_at"));
    }

    private static String written(ItemSet pieces) {
        return pieces.stretches().stream()
                .map(one ->
                        one.ref() + "/" + one.span().first() + "-" + one.span().last())
                .collect(Collectors.joining("\n"));
    }

    private static List<ItemSet.Stretch> stretches(String written) {
        return written.lines()
                .map(line -> line.split("[/-]", 3))
                .map(parts -> new ItemSet.Stretch(
                        parts[0], new ItemStateRun.Span(Integer.parseInt(parts[1]), Integer.parseInt(parts[2]))))
                .toList();
    }

    List<String> idsSentTo(String party) {
        return Sql.of("SELECT id FROM despatch WHERE by_us AND receiver = ?", party)
                .texts(session);
    }

    boolean isAnyUnsettled() {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM despatch_entry WHERE entry IS NULL) OR EXISTS (SELECT 1 FROM despatch WHERE differs = TRUE)")
                        .number(session)
                == 1;
    }

    /** Returns their despatches. */
    List<String> nameDecidedEntries() {
        List<Decided> decided = Sql.of(
                        "SELECT e.id, e.despatch_id, IF(o.state = 'FINAL', CONCAT(o.batch_id, ':', o.first_entry + e.statement_index), '')"
                                + " AS entry FROM despatch_entry e STRAIGHT_JOIN outbox o ON o.id = e.outbox_id WHERE e.entry IS NULL AND o.state IN ('FINAL', 'REFUSED')")
                .list(
                        session,
                        row -> new Decided(row.getLong("id"), row.getString("despatch_id"), row.getString("entry")));
        decided.forEach(one -> Sql.of("UPDATE despatch_entry SET entry = ? WHERE id = ?", one.entry(), one.id())
                .execute(session));
        return decided.stream().map(Decided::despatch).distinct().toList();
    }

    /** Any entry can mend a difference, but only a correction can make one. */
    List<String> touched(EntryCertifiedEvent entry) {
        long since = entry.act().equals("correct") ? entry.blockTime() - CORRECTED_WITHIN.toMillis() : Long.MAX_VALUE;
        return Sql.of(
                        "SELECT id FROM despatch d WHERE (differs = TRUE OR differs = FALSE AND changed_at > ?)"
                                + " AND EXISTS (SELECT 1 FROM (?) e WHERE LOCATE(CONCAT(e.ref, '/'), CONCAT(d.shipped, d.counted)) > 0)",
                        since,
                        MovementStepQueries.batchesOfEntry(entry.entry()))
                .texts(session);
    }

    List<Despatch> incomingByNumber(String number) {
        return where(Sql.of("NOT by_us AND (id = ? OR number = ?) LIMIT 2", Sql.ascii(number), number));
    }

    List<Despatch> incomingByOrder(String number) {
        return where(Sql.of(
                "NOT by_us AND CONCAT('\n', orders, '\n') LIKE ? LIMIT 2", Sql.containing("\n" + number + "\n")));
    }

    void insertEntries(List<List<?>> rows) {
        Sql.insert(
                session,
                "INSERT INTO despatch_entry (despatch_id, order_number, outbox_id, statement_index)",
                rows,
                "");
    }

    List<String> differingReceipts() {
        return Sql.of("SELECT id FROM despatch WHERE differs = TRUE AND NOT by_us AND counted_at > 0")
                .texts(session);
    }

    @Produces
    static FeatureUse useOfDespatch() {
        return new FeatureUse(Feature.DESPATCHES, "SELECT 1 FROM despatch");
    }
}
