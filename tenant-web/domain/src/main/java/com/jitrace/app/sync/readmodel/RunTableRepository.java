package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
public class RunTableRepository {

    private final Session session;
    private final ItemQueries itemQueries;

    @Inject
    RunTableRepository(Session session, ItemQueries itemQueries) {
        this.session = session;
        this.itemQueries = itemQueries;
    }

    /** Stores rows, each in place of the one that begins with the same item. */
    void store(RunTable runTable, List<StoredRun> rows) {
        SimilarRows similar = new SimilarRows(itemQueries);
        rows.forEach(row -> runTable.add(similar, row));
        similar.insert("INSERT INTO " + runTable.table + " (" + runTable.columns + ")", runTable.replacing);
    }

    void delete(RunTable runTable, List<StoredRun> rows) {
        rows.forEach(row -> runTable.hints.note(row.ref(), row.whole().first(), false));
        for (int from = 0; from < rows.size(); from += ReadModelQueries.SPANS_PER_QUERY_MAX) {
            Map<String, List<Integer>> startsByRef = new LinkedHashMap<>();
            rows.subList(from, Math.min(rows.size(), from + ReadModelQueries.SPANS_PER_QUERY_MAX))
                    .forEach(row -> startsByRef
                            .computeIfAbsent(row.ref(), first -> new ArrayList<>())
                            .add(row.whole().first()));
            Sql.delete(
                    session,
                    runTable.table,
                    startsByRef.entrySet().stream()
                            .map(batch -> Sql.of("ref = ? AND first_index IN (?)", batch.getKey(), batch.getValue()))
                            .toList());
        }
    }
}
