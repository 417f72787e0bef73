package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A table of runs, with the parts of an item's state that it stores. */
public enum RunQueries {
    /** In an organisation's database. */
    READ_MODEL(
            "rm_run",
            List.of("status", "custodian", "addressee", "place", "region", "unit", "lot", "sold_region"),
            List.of("last_index", "sold_bits")) {
        @Override
        void add(SimilarRows rows, StoredRun row) {
            ItemState state = row.whole().state();
            rows.add(
                    List.of(
                            row.ref(),
                            state.status(),
                            state.custodian(),
                            state.addressee(),
                            state.place(),
                            state.region(),
                            state.unit(),
                            state.lot(),
                            row.soldRegion()),
                    List.of(row.whole().first(), row.whole().last(), row.soldBits()));
        }

        @Override
        StoredRun row(ResultSet row) throws SQLException {
            ItemState state = new ItemState(
                    row.getString("status"),
                    new ItemState.Custody(
                            row.getString("custodian"), row.getString("addressee"), row.getString("place")),
                    row.getString("region"),
                    row.getString("unit"),
                    row.getString("lot"));
            return new StoredRun(
                    row.getString("ref"), run(row, state), row.getLong("sold_bits"), row.getString("sold_region"));
        }
    },
    /** In the control database: who must hear of the next entry about an item, and in which unit it is. It has no status, so no row is mixed. */
    ROUTING("routed_run", List.of("custodian", "addressee", "unit"), List.of("last_index")) {
        @Override
        void add(SimilarRows rows, StoredRun row) {
            ItemState state = row.whole().state();
            rows.add(
                    List.of(row.ref(), state.custodian(), state.addressee(), state.unit()),
                    List.of(row.whole().first(), row.whole().last()));
        }

        @Override
        StoredRun row(ResultSet row) throws SQLException {
            ItemState state = ItemState.UNTOLD
                    .withCustodian(row.getString("custodian"))
                    .withAddressee(row.getString("addressee"))
                    .withUnit(row.getString("unit"));
            return new StoredRun(row.getString("ref"), run(row, state));
        }
    };

    /** A query with more subqueries would come near the server's limit of columns. */
    private static final int SPANS_PER_QUERY_MAX = 500;

    private static final int SCATTERED_SPANS_MIN = 16;
    private static final int SPANS_PER_TRIED_ROW = 4;

    @SuppressWarnings("ImmutableEnumChecker") // no result depends on them
    private final RunStarts hints = new RunStarts();

    private final String table;
    private final String columns;
    private final String replacing;

    /** The lists have the columns beside the key. */
    RunQueries(String table, List<String> texts, List<String> numbers) {
        this.table = table;
        this.columns = "ref, " + String.join(", ", texts) + ", first_index, " + String.join(", ", numbers);
        this.replacing = Stream.concat(texts.stream(), numbers.stream())
                .map(column -> column + " = VALUES(" + column + ")")
                .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    /** Adds the row's values in the order of {@link #columns}. */
    abstract void add(SimilarRows rows, StoredRun row);

    abstract StoredRun row(ResultSet row) throws SQLException;

    Sql columns() {
        return Sql.of(columns);
    }

    private static Run run(ResultSet row, ItemState state) throws SQLException {
        return new Run(row.getInt("first_index"), row.getInt("last_index"), state);
    }

    private record BatchSpan(String ref, Run.Span span) {}

    /**
     * The rows that overlap some spans, and perhaps others near them; in any order, and some twice. Rows never overlap, so the only earlier row that
     * can reach a span is the last one that begins before it. Batches with few spans, as in a shop's sales, share their queries.
     *
     * @param spansByRef each ascending and disjoint
     */
    List<StoredRun> read(Session session, Map<String, List<Run.Span>> spansByRef) {
        List<StoredRun> rows = new ArrayList<>();
        List<BatchSpan> few = new ArrayList<>();
        spansByRef.forEach((ref, spans) -> {
            List<BatchSpan> ofBatch =
                    spans.stream().map(span -> new BatchSpan(ref, span)).toList();
            if (spans.size() < SCATTERED_SPANS_MIN) {
                few.addAll(ofBatch);
            } else {
                rows.addAll(readByHints(session, ref, ofBatch));
            }
        });
        rows.addAll(select(session, few, some -> starts(session, some), Integer.MAX_VALUE));
        return rows;
    }

    /** The runs of those rows for one batch, ascending and each once. A run may go on beyond the rows that were read. */
    List<Run> read(Session session, String ref, List<Run.Span> spans) {
        return StoredRun.unpack(read(session, Map.of(ref, spans)).stream()
                .distinct()
                .sorted(Comparator.comparingInt(row -> row.whole().first()))
                .toList());
    }

    private Collection<StoredRun> readByHints(Session session, String ref, List<BatchSpan> spans) {
        Map<BatchSpan, Integer> hinted = new LinkedHashMap<>();
        spans.forEach(one -> hints.upTo(ref, one.span().first()).ifPresent(start -> hinted.put(one, start)));
        NavigableMap<Integer, StoredRun> rows = new TreeMap<>();
        select(
                        session,
                        List.copyOf(hinted.keySet()),
                        some -> some.stream().map(hinted::get).toList(),
                        Integer.MAX_VALUE)
                .forEach(row -> rows.put(row.whole().first(), row));
        List<BatchSpan> missed = spans.stream()
                .filter(one -> {
                    int end = one.span().first() + 1;
                    return rows.subMap(hinted.getOrDefault(one, end), end).isEmpty();
                })
                .toList();
        search(session, ref, missed).forEach(row -> rows.put(row.whole().first(), row));
        rows.keySet().forEach(start -> hints.note(ref, start, true));
        return rows.values();
    }

    private List<StoredRun> search(Session session, String ref, List<BatchSpan> spans) {
        Function<List<BatchSpan>, List<?>> starts = some -> starts(session, some);
        if (spans.size() >= SCATTERED_SPANS_MIN) {
            // one range is cheaper than a look-up for each span, if it has few runs
            int rowsMax = spans.size() / SPANS_PER_TRIED_ROW;
            Run.Span hull = new Run.Span(
                    spans.getFirst().span().first(), spans.getLast().span().last());
            List<StoredRun> all = select(session, List.of(new BatchSpan(ref, hull)), starts, rowsMax);
            if (all.size() < rowsMax) {
                return all;
            }
        }
        return select(session, spans, starts, Integer.MAX_VALUE);
    }

    private List<StoredRun> select(
            Session session, List<BatchSpan> spans, Function<List<BatchSpan>, List<?>> startsOf, int rowsPerQueryMax) {
        List<StoredRun> rows = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += SPANS_PER_QUERY_MAX) {
            List<BatchSpan> some = spans.subList(from, Math.min(spans.size(), from + SPANS_PER_QUERY_MAX));
            rows.addAll(Sql.of(
                            "SELECT " + columns + " FROM " + table + " FORCE INDEX (PRIMARY) WHERE ? LIMIT ?",
                            ranges(some, startsOf.apply(some)),
                            rowsPerQueryMax)
                    .list(session, this::row));
        }
        return rows;
    }

    private static Sql ranges(List<BatchSpan> spans, List<?> starts) {
        Map<String, List<Sql>> byRef = new LinkedHashMap<>();
        for (int i = 0; i < spans.size(); i++) {
            byRef.computeIfAbsent(spans.get(i).ref(), first -> new ArrayList<>())
                    .add(Sql.of(
                            "first_index BETWEEN ? AND ?",
                            starts.get(i),
                            spans.get(i).span().last()));
        }
        return Sql.joined(
                " OR ",
                byRef.entrySet().stream()
                        .map(batch -> Sql.of("ref = ? AND (?)", batch.getKey(), Sql.joined(" OR ", batch.getValue())))
                        .toList());
    }

    /** For each span the first index of the last run that begins at or before it, as a number or as a subquery. */
    private List<?> starts(Session session, List<BatchSpan> spans) {
        List<Sql> subqueries = spans.stream()
                .map(one -> startUpTo(one.ref(), one.span().first()))
                .toList();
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

    /** Stores rows, each in place of the one that begins with the same item. */
    void store(Session session, List<StoredRun> rows) {
        SimilarRows similar = new SimilarRows();
        rows.forEach(row -> add(similar, row));
        similar.insert(session, "INSERT INTO " + table + " (" + columns + ")", replacing);
    }

    void delete(Session session, List<StoredRun> rows) {
        rows.forEach(row -> hints.note(row.ref(), row.whole().first(), false));
        for (int from = 0; from < rows.size(); from += SPANS_PER_QUERY_MAX) {
            Map<String, List<Integer>> startsByRef = new LinkedHashMap<>();
            rows.subList(from, Math.min(rows.size(), from + SPANS_PER_QUERY_MAX))
                    .forEach(row -> startsByRef
                            .computeIfAbsent(row.ref(), first -> new ArrayList<>())
                            .add(row.whole().first()));
            Sql.delete(
                    session,
                    table,
                    startsByRef.entrySet().stream()
                            .map(batch -> Sql.of("ref = ? AND first_index IN (?)", batch.getKey(), batch.getValue()))
                            .toList());
        }
    }
}
