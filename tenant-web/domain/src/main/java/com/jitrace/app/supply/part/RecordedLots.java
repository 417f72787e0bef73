package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hibernate.Session;

/** Reads which lots the makers name in their records, in the caller's transaction. */
public record RecordedLots(Session session) {
    private static final int ID_DIGITS = 32;

    /**
     * The items of one record.
     *
     * @param lot 32 hex digits, the same for all records in which this maker wrote this lot number
     */
    public record OfLot(Run.Span items, String lot) {}

    /** The records of these items that name a lot. */
    public List<OfLot> of(String ref, Run.Span items) {
        return Sql.of(
                        "SELECT r.first_index, r.last_index, r.author_party, r.lot FROM part_record r"
                                + " WHERE r.ref = ? AND r.first_index <= ? AND r.last_index >= ? AND r.lot <> ''"
                                + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')",
                        ref,
                        items.last(),
                        items.first())
                .list(
                        session,
                        row -> new OfLot(
                                new Run.Span(row.getInt(1), row.getInt(2)), id(row.getString(3), row.getString(4))));
    }

    private static String id(String maker, String lot) {
        return Hash.over((maker + " " + lot).getBytes(StandardCharsets.UTF_8))
                .hex()
                .substring(0, ID_DIGITS);
    }
}
