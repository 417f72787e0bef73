package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads one page of a query's events. It chooses the index itself, because the server would sort all events of a common term for each page. */
final class EpcisEventQueries {
    /** Beyond these a page ends early, with a link to the next. */
    static final int EXAMINED_EVENTS_MAX = 5_000;

    static final int PAGE_CHARACTERS_MAX = 1_000_000;
    private static final int EXAMINED_CHARACTERS_MAX = 16_000_000;
    /** Up to so many events of a term are sorted. */
    private static final int RARE_EVENTS_MAX = 10_000;

    private static final int CANDIDATES_MIN = 100;

    /** @param characters 0 when the index shows that it does not match */
    private record Candidate(long id, long eventTime, int characters) {}

    private final EpcisEventQuery query;
    private final Sql source;
    private final String id;
    private final Sql hasTerms;
    private final List<Sql> conditions;
    private final Session session;
    private final EpcisEventRepository epcisEventRepository;

    EpcisEventQueries(EpcisEventRepository epcisEventRepository, Session session, EpcisEventQuery query) {
        this.epcisEventRepository = epcisEventRepository;
        this.session = session;

        this.query = query;
        conditions = new ArrayList<>();
        query.happenedFrom.ifPresent(at -> conditions.add(Sql.of("e.event_time >= ?", at)));
        query.happenedBefore.ifPresent(at -> conditions.add(Sql.of("e.event_time < ?", at)));
        if (query.byEventId) {
            conditions.add(Sql.of("e.event_key IN (?)", query.eventKeys));
        }
        Optional<EpcisEventQuery.Narrowing> rare = query.narrowings.stream()
                .filter(one -> !query.byEventId
                        && Sql.of(
                                                "SELECT COUNT(*) FROM (SELECT 1 FROM epcis_term WHERE ? LIMIT ?) found",
                                                hasTerm(one),
                                                RARE_EVENTS_MAX)
                                        .number(session)
                                < RARE_EVENTS_MAX)
                .findFirst();
        Optional<EpcisEventQuery.Narrowing> ordered = query.narrowings.stream()
                .filter(one -> one.single() && rare.isEmpty() && !query.byEventTime && !query.byEventId)
                .findFirst();
        id = ordered.isPresent() ? "t.event" : "e.id";
        source = rare.map(one -> Sql.of(
                        "(SELECT DISTINCT event FROM epcis_term WHERE ?) t STRAIGHT_JOIN epcis_event e ON e.id = t.event",
                        hasTerm(one)))
                .or(() -> ordered.map(one -> Sql.of(
                        "epcis_term t FORCE INDEX (PRIMARY) STRAIGHT_JOIN epcis_event e ON e.id = t.event AND ?",
                        hasTerm(one))))
                .orElseGet(() -> Sql.of("epcis_event e FORCE INDEX (" + index(query) + ")"));
        // a column and no condition, so that a statement reads no more rows than its limit
        hasTerms = Sql.joined(
                " AND ",
                Stream.concat(
                                Stream.of(Sql.of("TRUE")),
                                query.narrowings.stream()
                                        .filter(EpcisEventQuery.Narrowing::single)
                                        .filter(one -> !Optional.of(one).equals(rare.or(() -> ordered)))
                                        .map(one -> Sql.of(
                                                "(SELECT 1 FROM epcis_term o WHERE o.event = e.id AND ? LIMIT 1)",
                                                hasTerm(one))))
                        .toList());

        query.recordedFrom.ifPresent(at -> conditions.add(Sql.of(id + " > ?", epcisEventRepository.lastBefore(at))));
        query.recordedBefore.ifPresent(at -> conditions.add(Sql.of(id + " <= ?", epcisEventRepository.lastBefore(at))));
    }

    private static Sql hasTerm(EpcisEventQuery.Narrowing narrowing) {
        return Sql.joined(
                " OR ",
                narrowing.terms().stream()
                        .map(term -> mayMatch(term.pattern(), term.field()))
                        .toList());
    }

    /** Returns a condition on the index that finds at least all terms that match. */
    private static Sql mayMatch(EpcPattern pattern, EpcisIndexedField field) {
        String term = field.term(pattern.start());
        return pattern.open()
                ? Sql.of("term >= ? AND term < ?", term, field.termAfterAllWith(pattern.start()))
                : Sql.of("term = ?", term);
    }

    private static String index(EpcisEventQuery query) {
        if (query.byEventId) {
            return "epcis_event_key";
        }
        return query.byEventTime ? "epcis_event_time" : "PRIMARY";
    }

    EpcisPagedQueryResult<EpcisEventRepository.Row> page(PageToken start, int perPage) {
        List<EpcisEventRepository.Row> found = new ArrayList<>();
        PageToken at = start;
        int examined = 0;
        int examinedCharacters = 0;
        int characters = 0;
        while (examined < EXAMINED_EVENTS_MAX && examinedCharacters < EXAMINED_CHARACTERS_MAX) {
            List<Candidate> candidates = candidates(
                    at,
                    Math.max(
                            perPage + 1,
                            Math.max(CANDIDATES_MIN, Math.min(examined * 2, EXAMINED_EVENTS_MAX - examined))));
            if (candidates.isEmpty()) {
                return new EpcisPagedQueryResult<>(found, Optional.empty());
            }
            Map<Long, EpcisEventRepository.Row> rows = epcisEventRepository
                    .withIds(candidates.stream()
                            .filter(one -> one.characters() > 0)
                            .map(Candidate::id)
                            .toList())
                    .stream()
                    .collect(Collectors.toMap(EpcisEventRepository.Row::id, row -> row));
            for (Candidate one : candidates) {
                if (at.given() >= query.countLimit.orElse(Integer.MAX_VALUE)) {
                    return new EpcisPagedQueryResult<>(found, Optional.empty());
                }
                EpcisEventRepository.Row row = rows.get(one.id());
                if (row != null && query.matches(row.kept())) {
                    characters += one.characters();
                    if (found.size() == perPage || (!found.isEmpty() && characters > PAGE_CHARACTERS_MAX)) {
                        return new EpcisPagedQueryResult<>(found, Optional.of(at));
                    }
                    found.add(row);
                }
                at = new PageToken(one.id(), one.eventTime(), start.newest(), start.given() + found.size());
                examined++;
                examinedCharacters += one.characters();
            }
        }
        return new EpcisPagedQueryResult<>(found, Optional.of(at));
    }

    /** The next ones, but no more than fit into a page. */
    private List<Candidate> candidates(PageToken after, int rowsMax) {
        String beyond = query.descending ? " < ?" : " > ?";
        String direction = query.descending ? " DESC" : "";
        List<Sql> all = new ArrayList<>(conditions);
        all.add(Sql.of(id + " <= ?", after.newest()));
        if (after.id() > 0) {
            Sql byId = Sql.of(id + beyond, after.id());
            all.add(
                    query.byEventTime
                            ? Sql.of(
                                    "(e.event_time" + beyond + " OR e.event_time = ? AND ?)",
                                    after.eventTime(),
                                    after.eventTime(),
                                    byId)
                            : byId);
        }
        List<Candidate> next = Sql.of(
                        "SELECT e.id, e.event_time, IF(?, e.characters, 0) AS characters FROM ? WHERE ? ORDER BY "
                                + (query.byEventTime ? "e.event_time" + direction + ", " : "") + id + direction
                                + " LIMIT ?",
                        hasTerms,
                        source,
                        Sql.joined(" AND ", all),
                        rowsMax)
                .list(session, Candidate.class);
        int fitting = 0;
        for (int characters = 0; fitting < next.size() && characters < PAGE_CHARACTERS_MAX; fitting++) {
            characters += next.get(fitting).characters();
        }
        return next.subList(0, fitting);
    }

    /** Holds what each {@link EpcisEventQueries} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final EpcisEventRepository epcisEventRepository;
        private final Session session;

        @Inject
        Factory(EpcisEventRepository epcisEventRepository, Session session) {
            this.epcisEventRepository = epcisEventRepository;
            this.session = session;
        }

        EpcisEventQueries create(EpcisEventQuery query) {
            return new EpcisEventQueries(epcisEventRepository, session, query);
        }
    }
}
