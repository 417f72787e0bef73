package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The days and places at which strangers checked opened items, in the open database of a brand. */
@Dependent
public class OpenedItemCheckRepository {

    /**
     * @param dayStart of its day in UTC, in milliseconds since 1970
     * @param area a city or region, or ""
     */
    public record LaterCheck(long dayStart, String area, boolean withHiddenCode) {}

    private final Session session;

    @Inject
    OpenedItemCheckRepository(Session session) {
        this.session = session;
    }

    /** The same check twice changes nothing. */
    public void add(BatchRef ref, int index, PartyId partner, LaterCheck check) {
        Sql.of(
                        "INSERT INTO unsealing_check (ref, item_index, day_start, area, partner, with_hidden_code) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE with_hidden_code = with_hidden_code OR VALUES(with_hidden_code)",
                        List.of(ref, index, check.dayStart(), check.area(), partner, check.withHiddenCode()))
                .execute(session);
    }

    /** Newest first. */
    public List<LaterCheck> of(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT day_start, area, with_hidden_code FROM unsealing_check WHERE ref = ? AND item_index = ? ORDER BY day_start DESC, area",
                        ref,
                        index)
                .list(session, LaterCheck.class);
    }

    /** How many of a partner's opened items had their hidden code used again since this time. */
    public long countUsedAgain(PartyId partner, long since) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT ref, item_index) FROM unsealing_check WHERE partner = ? AND with_hidden_code = TRUE AND day_start >= ?",
                        partner,
                        since)
                .number(session);
    }

    public void delete(BatchRef ref, int index) {
        Sql.of("DELETE FROM unsealing_check WHERE ref = ? AND item_index = ?", ref, index)
                .execute(session);
    }
}
