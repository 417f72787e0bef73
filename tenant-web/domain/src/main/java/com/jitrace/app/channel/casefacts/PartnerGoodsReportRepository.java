package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hibernate.Session;

/** The goods that partners have reported as recalled, stolen or damaged, in the caller's transaction on the brand's database. */
@Dependent
public class PartnerGoodsReportRepository {
    private final Session session;

    @Inject
    PartnerGoodsReportRepository(Session session) {
        this.session = session;
    }

    /**
     * The same event adds nothing the second time.
     *
     * @param subject of the alert
     * @param indexes of the items in the batch {@code ref}; -1 for a quantity
     */
    public void add(String subject, String eventId, BatchRef ref, List<Integer> indexes) {
        String hash = Hash.over(eventId.getBytes(StandardCharsets.UTF_8)).hex();
        Sql.insert(
                session,
                "INSERT INTO partner_goods_report (subject, event_hash, ref, item_index)",
                indexes.stream()
                        .map(index -> List.of(subject, hash, ref, index))
                        .toList(),
                " ON DUPLICATE KEY UPDATE ref = ref");
    }

    /** How many items, and in how many events. */
    public AlertFinding.Extent extent(String subject) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT NULLIF(item_index, -1)) AS items, COUNT(DISTINCT event_hash) AS times FROM partner_goods_report WHERE subject = ?",
                        subject)
                .list(session, row -> new AlertFinding.Extent(row.getInt("items"), row.getInt("times"), List.of()))
                .getFirst();
    }
}
