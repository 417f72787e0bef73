package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.tenancy.Sql;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.Session;

/**
 * A manufacturer's quality notice as sent to one supplier.
 *
 * @param partner the name of the other side
 * @param items this supplier's share of the goods, like "7F3KQ/0-99, 7F3KQ/120"
 * @param due the day by which the answer is wanted, UTC
 */
public record Claim(
        String id,
        String partner,
        String part,
        String items,
        FaultDescription fault,
        LocalDate due,
        State state,
        Reply reply) {
    private static final int ROWS_MAX = 500;
    private static final String ROWS = """
        SELECT c.*, ? AS partner, n.words, n.remedy, n.severity, n.state = 'CLOSED' AS settled,
               COALESCE((SELECT p.name FROM rm_batch b JOIN product p ON p.id = b.product_id WHERE b.ref = LEFT(c.items, 5)), '') AS part
        FROM quality_claim c JOIN quality_notice n ON n.id = c.notice_id JOIN partner s ON s.party_id = c.party_id
        WHERE ? ORDER BY c.sent_at DESC, c.id LIMIT ?""";

    /** It is settled when the manufacturer closes the notice. */
    public enum State {
        SENT,
        READ,
        ACCEPTED,
        DECLINED,
        SETTLED
    }

    /** What the supplier did last, and when; words and name are "" until it answers. */
    public record Reply(State state, String words, String byName, long at) {}

    public boolean awaitsAnswer() {
        return state == State.SENT || state == State.READ;
    }

    static List<Claim> list(Session session, Sql partnerName, Sql wanted) {
        return Sql.of(ROWS, partnerName, wanted, ROWS_MAX).list(session, row -> {
            State last = State.valueOf(row.getString("state"));
            return new Claim(
                    row.getString("id"),
                    row.getString("partner"),
                    row.getString("part"),
                    row.getString("items"),
                    new FaultDescription(
                            row.getString("words"),
                            row.getString("remedy"),
                            Severity.valueOf(row.getString("severity"))),
                    LocalDate.ofEpochDay(row.getInt("due_day")),
                    row.getBoolean("settled") ? State.SETTLED : last,
                    new Reply(
                            last,
                            row.getString("answer"),
                            row.getString("answered_by_name"),
                            row.getLong("changed_at")));
        });
    }
}
