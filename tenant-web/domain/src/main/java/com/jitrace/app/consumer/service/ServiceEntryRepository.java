package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code service_entry} in the open database. */
@Dependent
class ServiceEntryRepository {
    record RefusedRepair(String partyId, String words) {}

    private final Session session;

    @Inject
    ServiceEntryRepository(Session session) {
        this.session = session;
    }

    /** Newest first. */
    List<ServiceEntry> ofItem(OwnableItem item) {
        return Sql.of(
                        "SELECT id, kind, epoch_day, words, party_id, workshop_name, withdrawn FROM service_entry WHERE item = ? ORDER BY epoch_day DESC, written_at DESC",
                        item.id())
                .list(
                        session,
                        row -> new ServiceEntry(
                                row.getString("id"),
                                ServiceEntry.ServiceKind.valueOf(row.getString("kind")),
                                LocalDate.ofEpochDay(row.getInt("epoch_day")),
                                row.getString("words"),
                                row.getString("party_id"),
                                row.getString("workshop_name"),
                                row.getBoolean("withdrawn")));
    }

    List<RefusedRepair> ofSubmission(long submission) {
        return Sql.of("SELECT party_id, words FROM service_entry WHERE submission = ?", submission)
                .list(session, RefusedRepair.class);
    }

    List<Boolean> lockAndCompare(ServiceEntry entry, String ownableItemId) {
        return Sql.of(
                        "SELECT party_id = ? AND kind = ? AND epoch_day = ? AND words = ? FROM service_entry WHERE item = ? FOR UPDATE",
                        entry.party(),
                        entry.kind().name(),
                        entry.day().toEpochDay(),
                        entry.words(),
                        ownableItemId)
                .list(session, row -> row.getBoolean(1));
    }

    void insert(ServiceEntry entry, String ownableItemId, long now, long submission) {
        Sql.of(
                        "INSERT INTO service_entry (id, item, kind, epoch_day, words, party_id, workshop_name, written_at, submission) VALUES (?)",
                        List.of(
                                entry.id(),
                                ownableItemId,
                                entry.kind().name(),
                                entry.day().toEpochDay(),
                                entry.words(),
                                entry.party(),
                                entry.workshop(),
                                now,
                                submission))
                .execute(session);
    }
}
