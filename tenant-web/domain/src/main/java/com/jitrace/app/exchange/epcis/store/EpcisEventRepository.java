package com.jitrace.app.exchange.epcis.store;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** The events of one organisation, in the open database. Ids and record times rise together, and no event ever changes. */
@Dependent
public class EpcisEventRepository {

    /** The columns that {@link #kept} reads. */
    public static final String KEPT_COLUMNS = "body, event_id, hash, declares_error";

    private static final int KEYS_PER_QUERY_MAX = 500;

    /** @param leaf log index of the entry that it was made from; 0 for a captured event */
    public record NewEvent(ValidatedEpcisEvent kept, long leaf) {}

    public record Row(long id, ValidatedEpcisEvent kept, long recordTime, long leaf) {
        public EpcisDocumentWriter.Dated dated() {
            return new EpcisDocumentWriter.Dated(kept, recordTime);
        }
    }

    private final Session session;
    private final LargeRowInsertRepository largeRowInsertRepository;

    @Inject
    EpcisEventRepository(Session session, LargeRowInsertRepository largeRowInsertRepository) {
        this.session = session;
        this.largeRowInsertRepository = largeRowInsertRepository;
    }

    public static ValidatedEpcisEvent kept(ResultSet row) throws SQLException {
        return new ValidatedEpcisEvent(
                row.getString("body"),
                row.getString("event_id"),
                row.getString("hash"),
                row.getBoolean("declares_error"));
    }

    /** Returns the id of the first one; the others follow it. */
    public long append(List<NewEvent> events, long now) {
        long captured = events.stream()
                .filter(one -> one.leaf() == 0)
                .mapToLong(one -> one.kept().text().length())
                .sum();
        Sql.of(
                        "UPDATE epcis_counter SET last_event = last_event + ?, last_time = GREATEST(last_time, ?), captured_characters = captured_characters + ?",
                        events.size(),
                        now,
                        captured)
                .execute(session);
        long first = lastId() - events.size() + 1;
        long time = Sql.of("SELECT last_time FROM epcis_counter").number(session);
        List<List<Object>> rows = new ArrayList<>();
        List<List<Object>> terms = new ArrayList<>();
        for (NewEvent one : events) {
            long id = first + rows.size();
            ValidatedEpcisEvent kept = one.kept();
            EpcisEvent event = kept.event();
            rows.add(List.of(
                    kept.text(),
                    kept.id(),
                    kept.hash(),
                    kept.declaresError(),
                    id,
                    kept.key(),
                    event.time(),
                    time,
                    one.leaf(),
                    kept.text().length()));
            EpcisIndexedField.terms(event).forEach(term -> terms.add(List.of(term, id)));
        }
        largeRowInsertRepository.insert(
                "INSERT INTO epcis_event (" + KEPT_COLUMNS
                        + ", id, event_key, event_time, record_time, leaf_index, characters)",
                rows);
        // in the order of the key, neighbouring rows go into the same page
        terms.sort(Comparator.comparing(row -> (String) row.getFirst()));
        Sql.insert(session, "INSERT INTO epcis_term (term, event)", terms, " ON DUPLICATE KEY UPDATE event = event");
        return first;
    }

    public long lastId() {
        return Sql.of("SELECT last_event FROM epcis_counter").number(session);
    }

    /** The id of the last event that was recorded before this time, or 0. */
    public long lastBefore(long recordTime) {
        return Sql.of(
                        "SELECT (SELECT id FROM epcis_event WHERE record_time < ? ORDER BY record_time DESC, id DESC LIMIT 1)",
                        recordTime)
                .number(session);
    }

    /** Whether any event declares an error. */
    public boolean hasDeclarations() {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM epcis_term WHERE term LIKE ?)",
                                EpcisIndexedField.DECLARATION.term("%"))
                        .number(session)
                == 1;
    }

    /** The newest error declarations of events with this business step that were recorded since this time. */
    public List<ValidatedEpcisEvent> declarations(String bizStep, long since, int max) {
        return Sql.of(
                        "SELECT " + KEPT_COLUMNS + " FROM epcis_term w JOIN epcis_event e ON e.id = w.event"
                                + " JOIN epcis_term s ON s.term = ? AND s.event = w.event"
                                + " WHERE w.term LIKE ? AND e.record_time >= ? ORDER BY e.id DESC LIMIT ?",
                        EpcisIndexedField.STEP.term(bizStep),
                        EpcisIndexedField.DECLARATION.term("%"),
                        since,
                        max)
                .list(session, EpcisEventRepository::kept);
    }

    /** The hashes of those that are stored, by their keys. */
    public Map<String, String> hashes(List<String> keys) {
        Map<String, String> all = new HashMap<>();
        for (int from = 0; from < keys.size(); from += KEYS_PER_QUERY_MAX) {
            Sql.of(
                            "SELECT event_key, hash FROM epcis_event WHERE event_key IN (?)",
                            keys.subList(from, Math.min(keys.size(), from + KEYS_PER_QUERY_MAX)))
                    .list(session, row -> Map.entry(row.getString("event_key"), row.getString("hash")))
                    .forEach(one -> all.put(one.getKey(), one.getValue()));
        }
        return all;
    }

    /** The event with this eventID, and its error declaration. */
    public List<Row> withId(String eventId) {
        return where(Sql.of(
                "event_key IN (?)",
                List.of(ValidatedEpcisEvent.key(eventId, false), ValidatedEpcisEvent.key(eventId, true))));
    }

    public List<Row> withIds(List<Long> ids) {
        return where(Sql.of("id IN (?)", ids));
    }

    private List<Row> where(Sql condition) {
        return Sql.of("SELECT " + KEPT_COLUMNS + ", id, record_time, leaf_index FROM epcis_event WHERE ?", condition)
                .list(
                        session,
                        row -> new Row(
                                row.getLong("id"), kept(row), row.getLong("record_time"), row.getLong("leaf_index")))
                .stream()
                .sorted(Comparator.comparingLong(Row::id))
                .toList();
    }

    /** The size of all events that were captured. */
    public long capturedCharacters() {
        return Sql.of("SELECT captured_characters FROM epcis_counter").number(session);
    }

    public long lastLeaf() {
        return Sql.of("SELECT last_leaf FROM epcis_counter").number(session);
    }

    public long lockLastLeaf() {
        return Sql.of("SELECT last_leaf FROM epcis_counter FOR UPDATE").number(session);
    }

    public void setLastLeaf(long leaf) {
        Sql.of("UPDATE epcis_counter SET last_leaf = ?", leaf).execute(session);
    }
}
