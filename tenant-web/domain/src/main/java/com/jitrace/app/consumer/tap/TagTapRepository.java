package com.jitrace.app.consumer.tap;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code tag_tap} in the open database. */
@Dependent
class TagTapRepository {

    private final Session session;

    @Inject
    TagTapRepository(Session session) {
        this.session = session;
    }

    TapHistory lock(IssuedItem item) {
        Sql.of(
                        "INSERT INTO tag_tap (ref, item_index) VALUES (?, ?) ON DUPLICATE KEY UPDATE ref = ref",
                        item.ref(),
                        item.index())
                .execute(session);
        return Sql.of("SELECT * FROM tag_tap WHERE ref = ? AND item_index = ? FOR UPDATE", item.ref(), item.index())
                .list(session, row -> new TapHistory(this, item, row))
                .getFirst();
    }

    void update(
            String chips,
            long tappedAt,
            int reused,
            int invalid,
            int skipped,
            long doubtedAt,
            int reuseSourceHash,
            int lastBrowserHash,
            String ref,
            int index) {
        Sql.of(
                        "UPDATE tag_tap SET chips = ?, tapped_at = ?, reused = ?, invalid = ?, skipped = ?, doubted_at = ?, source_hash = ?, browser_hash = ? WHERE ref = ? AND item_index = ?",
                        chips,
                        tappedAt,
                        reused,
                        invalid,
                        skipped,
                        doubtedAt,
                        reuseSourceHash,
                        lastBrowserHash,
                        ref,
                        index)
                .execute(session);
    }
}
