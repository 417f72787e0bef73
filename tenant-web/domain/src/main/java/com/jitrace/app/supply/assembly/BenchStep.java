package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.recording.AssemblySnapshot;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/**
 * What a person did with an item at the assembly bench; it never changes.
 *
 * @param words the person's reason or remark, or ""
 */
public record BenchStep(Kind kind, String words, String byName, long at) {
    public static final int WORDS_CHARACTERS_MAX = 300;

    public enum Kind {
        /** The item was recorded as made with its first parts; it must be checked before it leaves. */
        MADE,
        CHECKED,
        /** Parts were taken out, so an earlier check no longer counts. */
        REWORKED,
        SCRAPPED
    }

    void keep(Session session, AssemblySnapshot.Piece item) {
        Sql.of(
                        "INSERT INTO bench_step (ref, item_index, step, words, by_name, done_at) VALUES (?)",
                        List.of(item.ref(), item.index(), kind.name(), words, byName, at))
                .execute(session);
    }

    static List<BenchStep> of(Session session, String ref, int index) {
        return Sql.of(
                        "SELECT step, words, by_name, done_at FROM bench_step WHERE ref = ? AND item_index = ? ORDER BY id",
                        ref,
                        index)
                .list(
                        session,
                        row -> new BenchStep(
                                Kind.valueOf(row.getString(1)), row.getString(2), row.getString(3), row.getLong(4)));
    }
}
