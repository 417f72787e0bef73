package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads and writes the rows of a {@link ItemRunTable} by batch and index. */
@Dependent
public class ItemRunTableRepository {

    /** A query with more subqueries would come near the server's limit of columns. */
    private static final int SPANS_PER_QUERY_MAX = 500;

    private static final int SCATTERED_SPANS_MIN = 16;

    private static final int SPANS_PER_TRIED_ROW = 4;

    private static final Map<ItemRunTable, String> REPLACING = Stream.of(ItemRunTable.values())
            .collect(Collectors.toUnmodifiableMap(table -> table, ItemRunTableRepository::replacing));

    private final Session session;
    private final BulkInsertRepository bulkInsertRepository;

    @Inject
    ItemRunTableRepository(Session session, BulkInsertRepository bulkInsertRepository) {
        this.session = session;
        this.bulkInsertRepository = bulkInsertRepository;
    }

    /** An empty buffer for the caller's transaction. */
    public ItemRunBuffer buffer(ItemRunTable table) {
        return new ItemRunBuffer(this, table);
    }

    /** Stores rows, each in place of the one that begins with the same item. */
    void store(ItemRunTable table, List<StoredItemRun> rows) {
        BulkInsertRows similar = new BulkInsertRows();
        rows.forEach(row -> add(table, similar, row));
        bulkInsertRepository.insert(
                "INSERT INTO " + table.table + " (" + table.columns + ")",
                similar,
                Objects.requireNonNull(REPLACING.get(table)));
    }

    private static String replacing(ItemRunTable table) {
        return Stream.of(table.columns.split(", "))
                .filter(column -> !column.equals("ref") && !column.equals("first_index"))
                .map(column -> column + " = VALUES(" + column + ")")
                .collect(Collectors.joining(", ", " ON DUPLICATE KEY UPDATE ", ""));
    }

    /** Adds the row's values in the order of the table's columns. */
    private static void add(ItemRunTable table, BulkInsertRows rows, StoredItemRun row) {
        ItemState state = row.whole().state();
        switch (table) {
            case READ_MODEL ->
                rows.add(
                        List.of(
                                row.ref().value(),
                                state.status(),
                                state.custodian().value(),
                                state.addressee().value(),
                                state.place(),
                                state.region(),
                                state.unit(),
                                state.lot(),
                                row.soldRegion()),
                        List.of(row.whole().first(), row.whole().last(), row.soldBits()));
            case ROUTING ->
                rows.add(
                        List.of(
                                row.ref().value(),
                                state.custodian().value(),
                                state.addressee().value(),
                                state.unit()),
                        List.of(row.whole().first(), row.whole().last()));
        }
    }

    void delete(ItemRunTable table, List<StoredItemRun> rows) {
        rows.forEach(row -> table.hints.note(row.ref(), row.whole().first(), false));
        for (int from = 0; from < rows.size(); from += SPANS_PER_QUERY_MAX) {
            Map<BatchRef, List<Integer>> startsByRef = new LinkedHashMap<>();
            rows.subList(from, Math.min(rows.size(), from + SPANS_PER_QUERY_MAX))
                    .forEach(row -> startsByRef
                            .computeIfAbsent(row.ref(), first -> new ArrayList<>())
                            .add(row.whole().first()));
            Sql.delete(
                    session,
                    table.table,
                    startsByRef.entrySet().stream()
                            .map(batch -> Sql.of("ref = ? AND first_index IN (?)", batch.getKey(), batch.getValue()))
                            .toList());
        }
    }

    static Sql columns(ItemRunTable table) {
        return Sql.of(table.columns);
    }

    /**
     * The rows that overlap some spans, and perhaps others near them; in any order, and some twice. Rows never overlap, so the only earlier row that
     * can reach a span is the last one that begins before it. Batches with few spans, as in a shop's sales, share their queries.
     *
     * @param spansByRef each ascending and disjoint
     */
    List<StoredItemRun> read(ItemRunTable table, Map<BatchRef, List<IndexSpan>> spansByRef) {
        List<StoredItemRun> rows = new ArrayList<>();
        List<ItemNumberRange> few = new ArrayList<>();
        spansByRef.forEach((ref, spans) -> {
            List<ItemNumberRange> ofBatch =
                    spans.stream().map(span -> ItemNumberRange.of(ref, span)).toList();
            if (spans.size() < SCATTERED_SPANS_MIN) {
                few.addAll(ofBatch);
            } else {
                rows.addAll(readByHints(table, ref, ofBatch));
            }
        });
        rows.addAll(select(table, few, some -> starts(table, some), Integer.MAX_VALUE));
        return rows;
    }

    /** The runs of those rows for one batch, ascending and each once. A run may go on beyond the rows that were read. */
    List<ItemStateRun> read(ItemRunTable table, BatchRef ref, List<IndexSpan> spans) {
        return StoredItemRun.unpack(read(table, Map.of(ref, spans)).stream()
                .distinct()
                .sorted(Comparator.comparingInt(row -> row.whole().first()))
                .toList());
    }

    /** Where the last run begins that does not begin after this item; 0 if there is none. */
    static Sql startUpTo(ItemRunTable table, BatchRef ref, int index) {
        return Sql.of(
                "COALESCE((SELECT MAX(b.first_index) FROM " + table.table
                        + " b WHERE b.ref = ? AND b.first_index <= ?), 0)",
                ref,
                index);
    }

    private Collection<StoredItemRun> readByHints(ItemRunTable table, BatchRef ref, List<ItemNumberRange> spans) {
        Map<ItemNumberRange, Integer> hinted = new LinkedHashMap<>();
        spans.forEach(one -> table.hints.upTo(ref, one.first()).ifPresent(start -> hinted.put(one, start)));
        NavigableMap<Integer, StoredItemRun> rows = new TreeMap<>();
        select(
                        table,
                        List.copyOf(hinted.keySet()),
                        some -> some.stream().map(hinted::get).toList(),
                        Integer.MAX_VALUE)
                .forEach(row -> rows.put(row.whole().first(), row));
        List<ItemNumberRange> missed = spans.stream()
                .filter(one -> {
                    int end = one.first() + 1;
                    return rows.subMap(hinted.getOrDefault(one, end), end).isEmpty();
                })
                .toList();
        search(table, ref, missed).forEach(row -> rows.put(row.whole().first(), row));
        rows.keySet().forEach(start -> table.hints.note(ref, start, true));
        return rows.values();
    }

    private List<StoredItemRun> search(ItemRunTable table, BatchRef ref, List<ItemNumberRange> spans) {
        Function<List<ItemNumberRange>, List<?>> starts = some -> starts(table, some);
        if (spans.size() >= SCATTERED_SPANS_MIN) {
            // one range is cheaper than a look-up for each span, if it has few runs
            int rowsMax = spans.size() / SPANS_PER_TRIED_ROW;
            IndexSpan hull =
                    new IndexSpan(spans.getFirst().first(), spans.getLast().last());
            List<StoredItemRun> all = select(table, List.of(ItemNumberRange.of(ref, hull)), starts, rowsMax);
            if (all.size() < rowsMax) {
                return all;
            }
        }
        return select(table, spans, starts, Integer.MAX_VALUE);
    }

    private List<StoredItemRun> select(
            ItemRunTable table,
            List<ItemNumberRange> spans,
            Function<List<ItemNumberRange>, List<?>> startsOf,
            int rowsPerQueryMax) {
        List<StoredItemRun> rows = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += SPANS_PER_QUERY_MAX) {
            List<ItemNumberRange> some = spans.subList(from, Math.min(spans.size(), from + SPANS_PER_QUERY_MAX));
            rows.addAll(Sql.of(
                            "SELECT " + table.columns + " FROM " + table.table
                                    + " FORCE INDEX (PRIMARY) WHERE ? LIMIT ?",
                            ranges(some, startsOf.apply(some)),
                            rowsPerQueryMax)
                    .list(session, row -> storedRun(table, row)));
        }
        return rows;
    }

    private static Sql ranges(List<ItemNumberRange> spans, List<?> starts) {
        Map<BatchRef, List<Sql>> byRef = new LinkedHashMap<>();
        for (int i = 0; i < spans.size(); i++) {
            byRef.computeIfAbsent(spans.get(i).ref(), first -> new ArrayList<>())
                    .add(Sql.of(
                            "first_index BETWEEN ? AND ?",
                            starts.get(i),
                            spans.get(i).last()));
        }
        return Sql.joined(
                " OR ",
                byRef.entrySet().stream()
                        .map(batch -> Sql.of("ref = ? AND (?)", batch.getKey(), Sql.joined(" OR ", batch.getValue())))
                        .toList());
    }

    /** For each span the first index of the last run that begins at or before it, as a number or as a subquery. */
    private List<?> starts(ItemRunTable table, List<ItemNumberRange> spans) {
        List<Sql> subqueries = spans.stream()
                .map(one -> startUpTo(table, one.ref(), one.first()))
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

    static StoredItemRun storedRun(ItemRunTable table, ResultSet row) throws SQLException {
        return switch (table) {
            case READ_MODEL -> {
                ItemState.Custody custody = new ItemState.Custody(
                        new PartyId(row.getString("custodian")),
                        new PartyId(row.getString("addressee")),
                        row.getString("place"));
                ItemState state = new ItemState(
                        row.getString("status"),
                        custody,
                        row.getString("region"),
                        row.getString("unit"),
                        row.getString("lot"));
                yield new StoredItemRun(
                        new BatchRef(row.getString("ref")),
                        run(row, state),
                        row.getLong("sold_bits"),
                        row.getString("sold_region"));
            }
            case ROUTING -> {
                ItemState state = ItemState.UNTOLD
                        .withCustodian(new PartyId(row.getString("custodian")))
                        .withAddressee(new PartyId(row.getString("addressee")))
                        .withUnit(row.getString("unit"));
                yield new StoredItemRun(new BatchRef(row.getString("ref")), run(row, state));
            }
        };
    }

    private static ItemStateRun run(ResultSet row, ItemState state) throws SQLException {
        return new ItemStateRun(row.getInt("first_index"), row.getInt("last_index"), state);
    }
}
