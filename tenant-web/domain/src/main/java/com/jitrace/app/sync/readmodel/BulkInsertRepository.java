package com.jitrace.app.sync.readmodel;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Inserts {@link BulkInsertRows} into the tables of runs and steps. A value that all rows of a statement share is sent once, and the others as one JSON
 * array, because binding and parsing every value of every row costs nearly as much as storing it.
 */
@Dependent
class BulkInsertRepository {
    /** Fewer rows are not worth a statement of their own. */
    static final int SIMILAR_ROWS_MIN = 16;

    /** Fewer rows that differ in their texts, like those of a line's cases, are sent as they are. */
    static final int MIXED_ROWS_MIN = 128;

    static final int ROWS_PER_INSERT_MAX = 2_000;

    private final Session session;

    @Inject
    BulkInsertRepository(Session session) {
        this.session = session;
    }

    /** Like {@link Sql#insert}, but in any order. */
    void insert(String before, BulkInsertRows similar, String after) {
        List<List<?>> mixed = new ArrayList<>();
        similar.forEach((common, numbers) -> {
            if (numbers.size() < SIMILAR_ROWS_MIN) {
                numbers.forEach(ofRow ->
                        mixed.add(Stream.concat(common.stream(), ofRow.stream()).toList()));
            } else {
                portions(numbers).forEach(some -> insert(before, common, some, after));
            }
        });
        if (mixed.size() < MIXED_ROWS_MIN) {
            Sql.insert(session, before, mixed, after);
        } else {
            portions(mixed).forEach(some -> insert(before, List.of(), some, after));
        }
    }

    private static <T> Stream<List<T>> portions(List<T> rows) {
        return IntStream.iterate(0, from -> from < rows.size(), from -> from + ROWS_PER_INSERT_MAX)
                .mapToObj(from -> rows.subList(from, Math.min(rows.size(), from + ROWS_PER_INSERT_MAX)));
    }

    /** @param common the values before those of each row */
    private void insert(String before, List<?> common, List<? extends List<?>> rows, String after) {
        List<?> first = rows.getFirst();
        List<Object> selected = new ArrayList<>(common);
        List<Integer> differing = new ArrayList<>();
        for (int column = 0; column < first.size(); column++) {
            // a JSON table needs at least one column
            if (column < first.size() - 1 && isShared(rows, column)) {
                selected.add(first.get(column));
            } else {
                selected.add(Sql.of("n.n" + differing.size()));
                differing.add(column);
            }
        }
        Sql list = Sql.joined(
                ", ", selected.stream().map(value -> Sql.of("?", value)).toList());
        Sql.of(before + " SELECT ? FROM ? n" + after, list, table(rows, differing))
                .execute(session);
    }

    private static boolean isShared(List<? extends List<?>> rows, int column) {
        Object value = rows.getFirst().get(column);
        return rows.stream().allMatch(row -> row.get(column).equals(value));
    }

    private static Sql table(List<? extends List<?>> rows, List<Integer> columns) {
        String types = IntStream.range(0, columns.size())
                .mapToObj(at -> "n" + at
                        + (rows.getFirst().get(columns.get(at)) instanceof Number ? " BIGINT" : " VARCHAR(255)")
                        + " PATH '$[" + at + "]'")
                .collect(Collectors.joining(", "));
        List<?> values = rows.stream()
                .map(row -> columns.stream().map(row::get).toList())
                .toList();
        return Sql.of(
                "JSON_TABLE(?, '$[*]' COLUMNS (" + types + "))",
                JsonFactory.array(values).build().toString());
    }
}
