package com.jitrace.app.exchange.epcis.store;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** The entries that captured events caused, which must not become events a second time. */
@Dependent
public class CapturedEntryRepository {
    private final Session session;
    private final Outbox outbox;

    @Inject
    CapturedEntryRepository(Session session, Outbox outbox) {
        this.session = session;
        this.outbox = outbox;
    }

    /** The names of the certified entries of these submissions, each with its submission. */
    public Map<String, Long> of(List<Long> submissions) {
        Map<String, Long> all = new HashMap<>();
        for (long id : submissions) {
            outbox.certified(id)
                    .ifPresent(certified -> IntStream.range(
                                    0, certified.statements().size())
                            .forEach(index -> all.put(certified.entry(index).toString(), id)));
        }
        return all;
    }

    /** @param soleEvent the key of the event that alone caused them, or "" */
    public void settle(List<Long> submissions, Map<String, Long> entries, String soleEvent) {
        Sql.insert(
                session,
                "INSERT INTO epcis_entry (entry, outbox_id, sole_event)",
                entries.entrySet().stream()
                        .map(one -> List.of(one.getKey(), one.getValue(), soleEvent))
                        .toList(),
                "");
        Sql.of("DELETE FROM epcis_submission WHERE outbox_id IN (?)", submissions)
                .execute(session);
    }

    /** Those among the entries of the read model between two log indices, and those of running captures. */
    public Set<String> between(long first, long last) {
        Set<String> all = new HashSet<>(
                of(Sql.of("SELECT outbox_id FROM epcis_submission").list(session, row -> row.getLong("outbox_id")))
                        .keySet());
        all.addAll(Sql.of(
                        "SELECT DISTINCT c.entry FROM (?) e JOIN epcis_entry c ON c.entry = e.entry",
                        EntryFeedQueries.stepsBetween(first, last))
                .texts(session));
        return all;
    }

    public void share(List<String> keys, List<Long> submissions, long now) {
        String all = submissions.stream().map(String::valueOf).collect(Collectors.joining(" "));
        Sql.insert(
                session,
                "REPLACE INTO epcis_movement (event_key, submissions, moved_at)",
                keys.stream().sorted().map(key -> List.of(key, all, now)).toList(),
                "");
    }

    /** The submission that only the event with this key caused. */
    public Optional<String> soleSubmission(String key) {
        return Sql.of("SELECT outbox_id FROM epcis_entry WHERE sole_event = ? ORDER BY outbox_id DESC LIMIT 1", key)
                .first(session, row -> row.getString("outbox_id"));
    }

    /** Those that it shared with other events, with blanks between them. */
    public Optional<String> sharedSubmissions(String key) {
        return Sql.of("SELECT submissions FROM epcis_movement WHERE event_key = ?", key)
                .first(session, row -> row.getString("submissions"));
    }
}
