package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code bench_step} in the open database. */
@Dependent
class AssemblyStepRepository {
    private static final String MADE = """
        SELECT item_index, MAX(IF(step = 'CHECKED', id, 0)) = MAX(id) AS checked FROM bench_step
        WHERE ref = ? AND item_index BETWEEN ? AND ? AND step <> 'SCRAPPED'
        GROUP BY item_index HAVING SUM(step = 'MADE') > 0""";

    record Made(int item, boolean checked) {}

    private final Session session;

    @Inject
    AssemblyStepRepository(Session session) {
        this.session = session;
    }

    void insert(AssemblyBenchStep benchStep, AssemblyItemAndPartsState.Piece item) {
        Sql.of(
                        "INSERT INTO bench_step (ref, item_index, step, words, by_name, done_at) VALUES (?)",
                        List.of(
                                item.ref(),
                                item.index(),
                                benchStep.kind().name(),
                                benchStep.words(),
                                benchStep.byName(),
                                benchStep.at()))
                .execute(session);
    }

    List<AssemblyBenchStep> ofItem(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT step, words, by_name, done_at FROM bench_step WHERE ref = ? AND item_index = ? ORDER BY id",
                        ref,
                        index)
                .list(
                        session,
                        row -> new AssemblyBenchStep(
                                AssemblyBenchStep.Kind.valueOf(row.getString("step")),
                                row.getString("words"),
                                row.getString("by_name"),
                                row.getLong("done_at")));
    }

    List<Made> madeItems(BatchRef ref, int first, int last) {
        return Sql.of(MADE, ref, first, last)
                .list(session, row -> new Made(row.getInt("item_index"), row.getBoolean("checked")));
    }
}
