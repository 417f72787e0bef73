package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hibernate.Session;

/** The subscribers, and which of them have work in an organisation. */
@ApplicationScoped
class Subscribers {
    static final int EVENTS_PER_QUERY_MAX = 100;

    private final Instance<Subscriber> beans;
    private volatile List<Subscriber> all = List.of();

    @Inject
    Subscribers(@Any Instance<Subscriber> beans) {
        this.beans = beans;
    }

    /** Looked up at the first use, because subscribers publish events themselves. */
    List<Subscriber> all() {
        if (all.isEmpty()) {
            all = beans.stream().sorted(Comparator.comparing(Subscriber::name)).toList();
        }
        return all;
    }

    boolean want(Set<String> types) {
        return all().stream().anyMatch(subscriber -> !Collections.disjoint(subscriber.types(), types));
    }

    /** Those with a new event, or with one whose pause is over. */
    List<Subscriber> due(Session session, long now) {
        Set<String> names = new HashSet<>(withNewEvents(session, cursors(session), all()));
        names.addAll(Sql.of("SELECT DISTINCT subscriber FROM event_retry WHERE retry_at <= ?", now)
                .texts(session));
        return all().stream().filter(one -> names.contains(one.name())).toList();
    }

    /** Their names. If a backlog fills the result, the query is repeated for the other subscribers. */
    static List<String> withNewEvents(Session session, Map<String, Long> cursors, List<Subscriber> candidates) {
        List<Map.Entry<String, Long>> events = Sql.of("? LIMIT ?", newEvents(candidates, cursors), EVENTS_PER_QUERY_MAX)
                .list(session, row -> Map.entry(row.getString(1), row.getLong(2)));
        List<String> names = new ArrayList<>();
        List<Subscriber> others = new ArrayList<>();
        for (Subscriber one : candidates) {
            Set<String> types = one.types();
            long cursor = cursors.getOrDefault(one.name(), 0L);
            if (events.stream().anyMatch(event -> event.getValue() > cursor && types.contains(event.getKey()))) {
                names.add(one.name());
            } else {
                others.add(one);
            }
        }
        if (events.size() == EVENTS_PER_QUERY_MAX && !others.isEmpty()) {
            names.addAll(withNewEvents(session, cursors, others));
        }
        return names;
    }

    /** When the first has work; 0 while there are new events. */
    long dueAt(Session session) {
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR EXISTS (?),"
                                + " 0, (SELECT COALESCE(MIN(retry_at), ?) FROM event_retry WHERE subscriber IN (?)))",
                        newEvents(all(), cursors(session)),
                        Chore.NEVER,
                        all().stream().map(Subscriber::name).toList())
                .number(session);
    }

    private static Map<String, Long> cursors(Session session) {
        return Sql.of("SELECT subscriber, number FROM event_cursor").sums(session);
    }

    /** Selects type and number of the events that one of them has not had. */
    private static Sql newEvents(List<Subscriber> subscribers, Map<String, Long> cursors) {
        Map<Long, Set<String>> typesByCursor = new TreeMap<>();
        for (Subscriber one : subscribers) {
            typesByCursor
                    .computeIfAbsent(cursors.getOrDefault(one.name(), 0L), first -> new TreeSet<>())
                    .addAll(one.types());
        }
        List<Sql> ranges = typesByCursor.entrySet().stream()
                .map(range -> Sql.of("type IN (?) AND number > ?", range.getValue(), range.getKey()))
                .toList();
        return Sql.of(
                "SELECT type, number FROM domain_event FORCE INDEX (domain_event_type) WHERE ?",
                Sql.joined(" OR ", ranges));
    }
}
