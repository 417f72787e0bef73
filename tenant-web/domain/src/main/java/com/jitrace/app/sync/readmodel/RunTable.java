package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.bulkinsert.SimilarRows;
import com.jitrace.app.sync.runstart.RunStarts;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A table of runs, with the parts of an item's state that it stores. */
public enum RunTable {
    /** In an organisation's database. */
    READ_MODEL("rm_run", List.of("status", "custodian", "addressee", "place", "region", "unit", "lot")) {
        @Override
        List<String> values(ItemState state) {
            return List.of(
                    state.status(),
                    state.custodian(),
                    state.addressee(),
                    state.place(),
                    state.region(),
                    state.unit(),
                    state.lot());
        }

        @Override
        ItemState state(ResultSet row) throws SQLException {
            return new ItemState(
                    row.getString(3),
                    new ItemState.Custody(row.getString(4), row.getString(5), row.getString(6)),
                    row.getString(7),
                    row.getString(8),
                    row.getString(9));
        }
    },
    /** In the control database: who must hear of the next entry about an item, and in which unit it is. */
    ROUTING("routed_run", List.of("custodian", "addressee", "unit")) {
        @Override
        List<String> values(ItemState state) {
            return List.of(state.custodian(), state.addressee(), state.unit());
        }

        @Override
        ItemState state(ResultSet row) throws SQLException {
            return ItemState.UNTOLD
                    .withCustodian(row.getString(3))
                    .withAddressee(row.getString(4))
                    .withUnit(row.getString(5));
        }
    };

    /** A query with more subqueries would come near the server's limit of columns. */
    private static final int SPANS_PER_QUERY_MAX = 500;

    private static final int SCATTERED_SPANS_MIN = 16;
    private static final int SPANS_PER_TRIED_ROW = 4;

    @SuppressWarnings("ImmutableEnumChecker") // no result depends on them
    private final RunStarts hints = new RunStarts();

    private final String table;
    private final String stateColumns;
    private final String replacing;

    RunTable(String table, List<String> state) {
        this.table = table;
        this.stateColumns = String.join(", ", state);
        this.replacing = Stream.concat(Stream.of("last_index"), state.stream())
                .map(column -> column + " = VALUES(" + column + ")")
                .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    abstract List<String> values(ItemState state);

    abstract ItemState state(ResultSet row) throws SQLException;

    /**
     * The runs of a batch that overlap some spans, ascending, and perhaps others near them. Runs never overlap, so the only earlier run that can
     * reach a span is the last one that begins before it.
     *
     * @param spans ascending and disjoint
     */
    List<Run> read(Session session, String ref, List<Run.Span> spans) {
        if (spans.size() <= 1) {
            return search(session, ref, spans);
        }
        Map<Run.Span, Integer> hinted = new LinkedHashMap<>();
        spans.forEach(span -> hints.upTo(ref, span.first()).ifPresent(start -> hinted.put(span, start)));
        NavigableMap<Integer, Run> runs = new TreeMap<>();
        read(
                        session,
                        ref,
                        List.copyOf(hinted.keySet()),
                        some -> some.stream().map(hinted::get).toList(),
                        Integer.MAX_VALUE)
                .forEach(run -> runs.put(run.first(), run));
        List<Run.Span> missed = spans.stream()
                .filter(span -> runs.subMap(hinted.getOrDefault(span, span.first() + 1), span.first() + 1)
                        .isEmpty())
                .toList();
        search(session, ref, missed).forEach(run -> runs.put(run.first(), run));
        runs.keySet().forEach(start -> hints.note(ref, start, true));
        return List.copyOf(runs.values());
    }

    private List<Run> search(Session session, String ref, List<Run.Span> spans) {
        Function<List<Run.Span>, List<?>> starts = some -> starts(session, ref, some);
        if (spans.size() >= SCATTERED_SPANS_MIN) {
            // one range is cheaper than a look-up for each span, if it has few runs
            int rowsMax = spans.size() / SPANS_PER_TRIED_ROW;
            List<Run> all = read(
                    session,
                    ref,
                    List.of(new Run.Span(
                            spans.getFirst().first(), spans.getLast().last())),
                    starts,
                    rowsMax);
            if (all.size() < rowsMax) {
                return all;
            }
        }
        return read(session, ref, spans, starts, Integer.MAX_VALUE);
    }

    private List<Run> read(
            Session session,
            String ref,
            List<Run.Span> spans,
            Function<List<Run.Span>, List<?>> startsOf,
            int rowsPerQueryMax) {
        List<Run> runs = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += SPANS_PER_QUERY_MAX) {
            List<Run.Span> some = spans.subList(from, Math.min(spans.size(), from + SPANS_PER_QUERY_MAX));
            List<?> starts = startsOf.apply(some);
            List<Sql> ranges = IntStream.range(0, some.size())
                    .mapToObj(i -> Sql.of(
                            "first_index BETWEEN ? AND ?",
                            starts.get(i),
                            some.get(i).last()))
                    .toList();
            runs.addAll(Sql.of(
                            "SELECT first_index, last_index, " + stateColumns + " FROM " + table
                                    + " FORCE INDEX (PRIMARY) WHERE ref = ? AND (?) ORDER BY first_index LIMIT ?",
                            ref,
                            Sql.joined(" OR ", ranges),
                            rowsPerQueryMax)
                    .list(session, row -> new Run(row.getInt(1), row.getInt(2), state(row))));
        }
        return runs;
    }

    /** For each span the first index of the last run that begins at or before it, as a number or as a subquery. */
    private List<?> starts(Session session, String ref, List<Run.Span> spans) {
        List<Sql> subqueries =
                spans.stream().map(span -> startUpTo(ref, span.first())).toList();
        if (spans.size() == 1) {
            return subqueries;
        }
        return Sql.of("SELECT ?", Sql.joined(", ", subqueries))
                .list(session, row -> {
                    List<Integer> starts = new ArrayList<>();
                    for (int column = 1; column <= spans.size(); column++) {
                        starts.add(row.getInt(column));
                    }
                    return starts;
                })
                .getFirst();
    }

    /** Where the last run begins that does not begin after this item; 0 if there is none. */
    Sql startUpTo(String ref, int index) {
        return Sql.of(
                "COALESCE((SELECT MAX(b.first_index) FROM " + table + " b WHERE b.ref = ? AND b.first_index <= ?), 0)",
                ref,
                index);
    }

    /**
     * The condition that a row is about one of these items, or about a range, which the caller must compare itself. It lets the database
     * skip the rows between scattered items, which is much cheaper than sending them.
     *
     * @param items indices in a batch, at least one
     */
    static Sql mayOverlap(String firstColumn, String lastColumn, BitSet items) {
        int lowest = items.nextSetBit(0);
        Sql first = Sql.of(firstColumn);
        Sql bit = Sql.of("(? - ?)", first, lowest);
        return Sql.of(
                "(? > ? OR ? >= 0 AND (ASCII(SUBSTRING(?, (? >> 3) + 1, 1)) >> (? & 7)) & 1)",
                Sql.of(lastColumn),
                first,
                bit,
                items.get(lowest, items.length()).toByteArray(),
                bit,
                bit);
    }

    /** Stores runs, each in place of the one that begins with the same item. */
    void store(Session session, String ref, List<Run> runs) {
        SimilarRows rows = new SimilarRows();
        for (Run run : runs) {
            List<String> common = new ArrayList<>(values(run.state()));
            common.add(ref);
            rows.add(common, List.of(run.first(), run.last()));
        }
        rows.insert(
                session, "INSERT INTO " + table + " (" + stateColumns + ", ref, first_index, last_index)", replacing);
    }

    void delete(Session session, String ref, List<Integer> firstIndices) {
        firstIndices.forEach(index -> hints.note(ref, index, false));
        for (int from = 0; from < firstIndices.size(); from += SPANS_PER_QUERY_MAX) {
            Sql.of(
                            "DELETE FROM " + table + " WHERE ref = ? AND first_index IN (?)",
                            ref,
                            firstIndices.subList(from, Math.min(firstIndices.size(), from + SPANS_PER_QUERY_MAX)))
                    .execute(session);
        }
    }
}
