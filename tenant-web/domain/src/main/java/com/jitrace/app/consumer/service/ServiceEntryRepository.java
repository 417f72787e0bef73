package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.Session;

/** The entries of items' service books. */
@Dependent
class ServiceEntryRepository {
    record RefusedRepair(PartyId partyId, String words) {}

    private final Session session;

    @Inject
    ServiceEntryRepository(Session session) {
        this.session = session;
    }

    /** Newest first. */
    List<ItemServiceBookEntry> ofItem(OwnableItem item) {
        return Sql.of(
                        "SELECT id, kind, epoch_day, words, party_id, workshop_name, withdrawn FROM service_entry WHERE item = ? ORDER BY epoch_day DESC, written_at DESC",
                        item.id())
                .list(
                        session,
                        row -> new ItemServiceBookEntry(
                                row.getString("id"),
                                ItemServiceBookEntry.ServiceKind.valueOf(row.getString("kind")),
                                LocalDate.ofEpochDay(row.getInt("epoch_day")),
                                row.getString("words"),
                                new PartyId(row.getString("party_id")),
                                row.getString("workshop_name"),
                                row.getBoolean("withdrawn")));
    }

    List<RefusedRepair> ofSubmission(long submission) {
        return Sql.of("SELECT party_id, words FROM service_entry WHERE submission = ?", submission)
                .list(session, RefusedRepair.class);
    }

    /** Locks the book, and says for each of its entries whether it equals this one. */
    List<Boolean> lockAndCompare(ItemServiceBookEntry entry, String item) {
        return Sql.of(
                        "SELECT party_id = ? AND kind = ? AND epoch_day = ? AND words = ? AS same FROM service_entry WHERE item = ? FOR UPDATE",
                        entry.party(),
                        entry.kind().name(),
                        entry.day().toEpochDay(),
                        entry.words(),
                        item)
                .list(session, row -> row.getBoolean("same"));
    }

    void insert(ItemServiceBookEntry entry, String item, long now, long submission) {
        Sql.of(
                        "INSERT INTO service_entry (id, item, kind, epoch_day, words, party_id, workshop_name, written_at, submission) VALUES (?)",
                        List.of(
                                entry.id(),
                                item,
                                entry.kind().name(),
                                entry.day().toEpochDay(),
                                entry.words(),
                                entry.party(),
                                entry.workshop(),
                                now,
                                submission))
                .execute(session);
    }

    /** Erases the words, and keeps the entry. */
    void withdraw(String id) {
        Sql.of("UPDATE service_entry SET withdrawn = TRUE, words = '' WHERE id = ?", id)
                .execute(session);
    }

    void deleteOfSubmission(long submission) {
        Sql.of("DELETE FROM service_entry WHERE submission = ?", submission).execute(session);
    }
}
