package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** The subscribers, and which of them have work in an organisation. */
@ApplicationScoped
class Subscribers {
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
        Map<String, Long> cursors = cursors(session);
        List<Sql> queries = all().stream()
                .map(one -> Sql.of("SELECT ? FROM DUAL WHERE ?", one.name(), anyEvent(isNew(one, cursors))))
                .toList();
        Set<String> names = new HashSet<>(Sql.joined(" UNION ALL ", queries).texts(session));
        names.addAll(Sql.of("SELECT DISTINCT subscriber FROM event_retry WHERE retry_at <= ?", now)
                .texts(session));
        return all().stream().filter(one -> names.contains(one.name())).toList();
    }

    /** When the first has work; 0 while there are new events. */
    long dueAt(Session session) {
        Map<String, Long> cursors = cursors(session);
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR ?,"
                                + " 0, (SELECT COALESCE(MIN(retry_at), ?) FROM event_retry WHERE subscriber IN (?)))",
                        anyEvent(Sql.joined(
                                " OR ",
                                all().stream().map(one -> isNew(one, cursors)).toList())),
                        Chore.NEVER,
                        all().stream().map(Subscriber::name).toList())
                .number(session);
    }

    private static Map<String, Long> cursors(Session session) {
        return Sql.of("SELECT subscriber, number FROM event_cursor").sums(session);
    }

    private static Sql isNew(Subscriber subscriber, Map<String, Long> cursors) {
        return Sql.of("type IN (?) AND number > ?", subscriber.types(), cursors.getOrDefault(subscriber.name(), 0L));
    }

    private static Sql anyEvent(Sql condition) {
        return Sql.of("EXISTS (SELECT 1 FROM domain_event FORCE INDEX (domain_event_type) WHERE ?)", condition);
    }
}
