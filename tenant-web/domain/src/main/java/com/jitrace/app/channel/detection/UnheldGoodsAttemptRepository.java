package com.jitrace.app.channel.detection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The goods that partners tried to record although they were not theirs. */
@Dependent
class UnheldGoodsAttemptRepository {
    record Attempt(ItemNumberRange items, String place, PartyId holder) {}

    private final Session session;

    @Inject
    UnheldGoodsAttemptRepository(Session session) {
        this.session = session;
    }

    void store(PartyId party, BatchRef ref, int first, int last, String act, String place, PartyId holder, long at) {
        Sql.of(
                        "INSERT INTO refused_attempt (party, ref, first_index, last_index, act, place, holder, attempted_at) VALUES (?)"
                                + " ON DUPLICATE KEY UPDATE place = IF(place = '', ?, place)",
                        List.of(party, ref, first, last, act, place, holder, at),
                        place)
                .execute(session);
    }

    List<Attempt> attemptsOf(PartyId party, BatchRef ref) {
        return Sql.of(
                        "SELECT first_index, last_index, place, holder FROM refused_attempt WHERE party = ? AND ref = ? ORDER BY attempted_at DESC",
                        party,
                        ref)
                .list(
                        session,
                        row -> new Attempt(
                                new ItemNumberRange(ref, row.getInt("first_index"), row.getInt("last_index")),
                                row.getString("place"),
                                new PartyId(row.getString("holder"))));
    }
}
