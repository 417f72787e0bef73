package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code tag_range} in the open database. */
@Dependent
class TagRangeRepository {
    /** @param changedAt when it was written or, later, withdrawn */
    record FileRange(int firstIndex, int lastIndex, long changedAt, boolean withdrawn) {}

    private final Session session;

    @Inject
    TagRangeRepository(Session session) {
        this.session = session;
    }

    /** The time for a change, which is later than all others whatever the clocks of the web nodes say. */
    long changeTime(long now) {
        return Math.max(
                now,
                Sql.of("SELECT MAX(GREATEST(created_at, withdrawn_at)) + 1 FROM tag_range")
                        .number(session));
    }

    List<FileRange> rangesOf(IssuedItem item) {
        Sql ranges = Sql.of(
                "SELECT first_index, last_index, GREATEST(created_at, withdrawn_at) AS changed_at, withdrawn_at > 0 AS withdrawn FROM tag_range WHERE ref = ?",
                item.ref());
        return ranges.list(session, FileRange.class);
    }

    ListRows<String> pageIds(ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of("tag_range WHERE ?", SqlList.containing(query.text(), "ref")),
                        "created_at DESC, id")
                .sortable("what", "ref")
                .sortable("when", "created_at")
                .sortable("state", "withdrawn_at");
        return list.keys(session, query);
    }

    void insert(String jobRunId, String ref, int first, int last, long now) {
        Sql.of(
                        "INSERT INTO tag_range (id, ref, first_index, last_index, created_at) VALUES (?) ON DUPLICATE KEY UPDATE id = id",
                        List.of(jobRunId, ref, first, last, changeTime(now)))
                .execute(session);
    }
}
