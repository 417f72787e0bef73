package com.jitrace.app.consumer.availability;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** What each restore from a backup may have lost. */
@Dependent
public class RestoreGapRepository {

    private final Session session;

    @Inject
    RestoreGapRepository(Session session) {
        this.session = session;
    }

    public void store(RestoreDataGap gap) {
        Sql.of(
                        "REPLACE INTO restore_gap (backup_at, restored_at, loses_entries, incomplete) VALUES (?)",
                        List.of(
                                gap.backupAt(),
                                gap.restoredAt(),
                                gap.losesEntries(),
                                String.join(" ", gap.incomplete())))
                .execute(session);
    }

    List<RestoreDataGap> newestFirst() {
        return Sql.of(
                        "SELECT backup_at, restored_at, loses_entries, incomplete FROM restore_gap ORDER BY restored_at DESC")
                .list(
                        session,
                        row -> new RestoreDataGap(
                                row.getLong("backup_at"),
                                row.getLong("restored_at"),
                                row.getBoolean("loses_entries"),
                                Set.of(row.getString("incomplete").split(" "))));
    }
}
