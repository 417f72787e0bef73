package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/**
 * What a newer chain had beyond the backup.
 *
 * @param type of the entries, like "sell"
 * @param subject the goods or the partner; "" for the organisation's own counted entries
 * @param at of the last entry, in milliseconds since 1970
 */
public record LostRecord(String type, long entries, String subject, long at, State state) {
    public enum State {
        /** The chain refused its repetition, as for goods that are younger than the backup. */
        REFUSED,
        PENDING,
        REPEATED,
        /** The restored chain has taken it over. */
        KEPT,
        MISSING
    }

    /** A revocation counts as repeated once its authorisation is revoked, whoever did it. */
    static List<LostRecord> since(Session session, long restoredAt, int rowsMax) {
        return Sql.of("""
    SELECT l.type, l.entries, l.subject, l.recorded_at,
      CASE WHEN l.kept THEN 'KEPT' WHEN o.state = 'FINAL' OR a.revoked_at > 0 THEN 'REPEATED' WHEN o.state = 'REFUSED' THEN 'REFUSED'
        WHEN o.id IS NULL THEN 'MISSING' ELSE 'PENDING' END
    FROM lost_record l LEFT JOIN outbox o ON o.id = l.outbox_id LEFT JOIN rm_authorisation a ON a.id = l.authorisation
    WHERE l.restored_at >= ? ORDER BY o.state = 'REFUSED' DESC, l.kept, l.id LIMIT ?""", restoredAt, rowsMax)
                .list(
                        session,
                        row -> new LostRecord(
                                row.getString(1),
                                row.getLong(2),
                                row.getString(3),
                                row.getLong(4),
                                State.valueOf(row.getString(5))));
    }

    public boolean stands() {
        return state == State.REPEATED || state == State.KEPT;
    }
}
