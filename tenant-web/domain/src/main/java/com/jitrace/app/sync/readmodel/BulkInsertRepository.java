package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Inserts {@link BulkInsertRows} into the tables of runs and steps. */
@Dependent
class BulkInsertRepository {
    /** Fewer rows are not worth a statement of their own. */
    static final int SIMILAR_ROWS_MIN = 16;

    static final int ROWS_PER_INSERT_MAX = 2_000;

    private final Session session;

    @Inject
    BulkInsertRepository(Session session) {
        this.session = session;
    }

    /** Like {@link Sql#insert}, but in any order. */
    void insert(String before, BulkInsertRows similar, String after) {
        List<List<?>> others = new ArrayList<>();
        similar.forEach((common, rows) -> {
            if (rows.size() < SIMILAR_ROWS_MIN) {
                rows.forEach(numbers -> others.add(
                        Stream.concat(common.stream(), numbers.stream()).toList()));
                return;
            }
            for (int from = 0; from < rows.size(); from += ROWS_PER_INSERT_MAX) {
                List<List<Number>> some = rows.subList(from, Math.min(rows.size(), from + ROWS_PER_INSERT_MAX));
                Sql.of(before + " SELECT ?, n.* FROM ? n" + after, common, table(some))
                        .execute(session);
            }
        });
        Sql.insert(session, before, others, after);
    }

    private static Sql table(List<List<Number>> rows) {
        String columns = IntStream.range(0, rows.getFirst().size())
                .mapToObj(column -> "n" + column + " BIGINT PATH '$[" + column + "]'")
                .collect(Collectors.joining(", "));
        // Java writes lists of whole numbers as JSON does
        return Sql.of("JSON_TABLE(?, '$[*]' COLUMNS (" + columns + "))", rows.toString());
    }
}
