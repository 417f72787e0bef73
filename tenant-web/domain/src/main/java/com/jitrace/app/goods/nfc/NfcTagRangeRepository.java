package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code tag_range} in the open database. */
@Dependent
class NfcTagRangeRepository {
    /** @param changedAt when it was written or, later, withdrawn */
    record FileRange(int firstIndex, int lastIndex, long changedAt, boolean withdrawn) {}

    private final Session session;

    @Inject
    NfcTagRangeRepository(Session session) {
        this.session = session;
    }

    /** The time for a change, which is later than all others whatever the clocks of the web nodes say. */
    private long changeTime(long now) {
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

    void insert(String id, BatchRef ref, int first, int last, long now) {
        Sql.of(
                        "INSERT INTO tag_range (id, ref, first_index, last_index, created_at) VALUES (?) ON DUPLICATE KEY UPDATE id = id",
                        List.of(id, ref, first, last, changeTime(now)))
                .execute(session);
    }

    @Produces
    static FeatureUsageProbe useOfTagRange() {
        return new FeatureUsageProbe(OptionalBrandFeature.TAGS, "SELECT 1 FROM tag_range");
    }

    /** In the order of the ids. */
    List<NfcTagService.TagRange> findAll(List<String> ids) {
        return where(SqlList.inOrder("id", ids));
    }

    Optional<GoodsSelection.Range> itemsOf(String id) {
        return Sql.of("SELECT ref, first_index, last_index FROM tag_range WHERE id = ?", Sql.ascii(id))
                .first(session, NfcTagRangeRepository::items);
    }

    void withdrawWithin(GoodsSelection.Range items, long now) {
        Sql.of(
                        "UPDATE tag_range SET withdrawn_at = ? WHERE withdrawn_at = 0 AND ref = ? AND first_index >= ? AND last_index <= ?",
                        changeTime(now),
                        items.ref(),
                        items.first(),
                        items.last())
                .execute(session);
    }

    private List<NfcTagService.TagRange> where(Sql condition) {
        return Sql.of(
                        "SELECT id, ref, first_index, last_index, created_at, withdrawn_at, (SELECT COUNT(*) FROM tag_tap t WHERE t.ref = r.ref"
                                + " AND t.item_index BETWEEN r.first_index AND r.last_index AND t.chips <> '') AS tapped FROM tag_range r WHERE ?",
                        condition)
                .list(
                        session,
                        row -> new NfcTagService.TagRange(
                                row.getString("id"),
                                items(row),
                                row.getLong("created_at"),
                                row.getLong("withdrawn_at") > 0,
                                row.getLong("tapped")));
    }

    private static GoodsSelection.Range items(ResultSet row) throws SQLException {
        return new GoodsSelection.Range(
                new BatchRef(row.getString("ref")), row.getInt("first_index"), row.getInt("last_index"));
    }
}
