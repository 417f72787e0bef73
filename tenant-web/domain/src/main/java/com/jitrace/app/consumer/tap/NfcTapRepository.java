package com.jitrace.app.consumer.tap;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What is remembered of the taps on each item's tag. */
@Dependent
class NfcTapRepository {
    /**
     * @param chips each chip with its highest counter, as "uid:counter", separated by spaces
     * @param sourceHash of the last source that reused a link
     * @param browserHash of the newest tap
     */
    record Taps(
            String chips,
            long tappedAt,
            int reused,
            int invalid,
            int skipped,
            long doubtedAt,
            int sourceHash,
            int browserHash) {}

    private final Session session;

    @Inject
    NfcTapRepository(Session session) {
        this.session = session;
    }

    /** Adds the item's row if it has none. */
    Taps lock(IssuedItem item) {
        Sql.of(
                        "INSERT INTO tag_tap (ref, item_index) VALUES (?, ?) ON DUPLICATE KEY UPDATE ref = ref",
                        item.ref(),
                        item.index())
                .execute(session);
        return Sql.of("SELECT * FROM tag_tap WHERE ref = ? AND item_index = ? FOR UPDATE", item.ref(), item.index())
                .list(session, Taps.class)
                .getFirst();
    }

    void update(IssuedItem item, Taps taps) {
        Sql.of(
                        "UPDATE tag_tap SET chips = ?, tapped_at = ?, reused = ?, invalid = ?, skipped = ?, doubted_at = ?, source_hash = ?, browser_hash = ? WHERE ref = ? AND item_index = ?",
                        taps.chips(),
                        taps.tappedAt(),
                        taps.reused(),
                        taps.invalid(),
                        taps.skipped(),
                        taps.doubtedAt(),
                        taps.sourceHash(),
                        taps.browserHash(),
                        item.ref(),
                        item.index())
                .execute(session);
    }
}
