package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Every item has a hidden code in theory. Its label can have one only if an approved export or print order included it. */
@ApplicationScoped
public class HiddenCodeRangeRepository {
    private static final QueryCache.Query<List<IndexSpan>> OF_BATCH = new QueryCache.Query<>("hidden_code_range");

    private final QueryCache cache;
    private final Session session;

    @Inject
    HiddenCodeRangeRepository(QueryCache cache, Session session) {
        this.cache = cache;
        this.session = session;
    }

    /** In the transaction of the approval. */
    public void add(BatchRef ref, int first, int last) {
        Sql.of(
                        "INSERT INTO hidden_code_range (ref, first_index, last_index) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE ref = ref",
                        ref,
                        first,
                        last)
                .execute(session);
    }

    public boolean include(BatchRef ref, int index) {
        Sql ranges = Sql.of("SELECT first_index, last_index FROM hidden_code_range WHERE ref = ?", ref);
        return cache
                .get(
                        OF_BATCH,
                        List.of(ref),
                        () -> ranges.list(
                                session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index"))))
                .stream()
                .anyMatch(range -> range.first() <= index && index <= range.last());
    }
}
