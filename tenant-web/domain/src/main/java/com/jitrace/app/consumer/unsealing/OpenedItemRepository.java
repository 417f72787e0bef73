package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The opened items in the open database of a brand. */
@Dependent
public class OpenedItemRepository {

    public record Row(long openedAt, String openedOn, String area, String browserHash, boolean withdrawn) {
        public Optional<ItemUnsealing> inForce() {
            return withdrawn ? Optional.empty() : Optional.of(new ItemUnsealing(openedAt, openedOn, area, browserHash));
        }
    }

    private final Session session;

    @Inject
    public OpenedItemRepository(Session session) {
        this.session = session;
    }

    public Optional<Row> find(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT opened_at, opened_on, area, browser_hash, withdrawn FROM unsealing WHERE ref = ? AND item_index = ?",
                        ref,
                        index)
                .first(session, Row.class);
    }

    /** False if the item is opened already. The first statement locks its row, so of many simultaneous calls one returns true. */
    public boolean addFirst(BatchRef ref, int index, ItemUnsealing unsealing, PartyId partner) {
        Sql.of(
                        "INSERT INTO unsealing (ref, item_index, withdrawn) VALUES (?, ?, TRUE) ON DUPLICATE KEY UPDATE ref = ref",
                        ref,
                        index)
                .execute(session);
        return Sql.of(
                                "UPDATE unsealing SET opened_at = ?, opened_on = ?, area = ?, partner = ?, browser_hash = ?, withdrawn = FALSE"
                                        + " WHERE ref = ? AND item_index = ? AND withdrawn",
                                unsealing.openedAt(),
                                unsealing.openedOn(),
                                unsealing.area(),
                                partner,
                                unsealing.browserHash(),
                                ref,
                                index)
                        .update(session)
                > 0;
    }

    /** Adds items without day and place, unless they have a row. */
    public void addUndated(List<ItemReference> items) {
        Sql.insert(
                session,
                "INSERT INTO unsealing (ref, item_index)",
                items.stream().map(item -> List.of(item.batch(), item.index())).toList(),
                " ON DUPLICATE KEY UPDATE ref = ref");
    }

    /** Also for an item whose row a restore has lost. */
    public void withdraw(BatchRef ref, int index) {
        Sql.of(
                        "INSERT INTO unsealing (ref, item_index, withdrawn) VALUES (?, ?, TRUE) ON DUPLICATE KEY UPDATE withdrawn = TRUE, browser_hash = ''",
                        ref,
                        index)
                .execute(session);
    }

    /**
     * By the code of the city, or of the region if no city is known.
     *
     * @param end the first millisecond after the period
     */
    public Map<String, Long> countsByArea(long start, long end) {
        return Sql.of(
                        "SELECT area, COUNT(*) FROM unsealing WHERE opened_at >= ? AND opened_at < ? AND NOT withdrawn GROUP BY area",
                        start,
                        end)
                .sums(session);
    }
}
