package com.jitrace.app.goods.media;

import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** The names in uploaded ZIP files, in the caller's transaction. */
@Dependent
public class UploadedZipRepository {

    private final Session session;

    @Inject
    UploadedZipRepository(Session session) {
        this.session = session;
    }

    void add(String id, List<UploadedZipEntry> entries, long now) {
        Sql.insert(
                session,
                "INSERT INTO archive_entry (archive_id, number, path, hash, reason, megabytes_max, created_at)",
                IntStream.range(0, entries.size())
                        .mapToObj(number -> {
                            UploadedZipEntry entry = entries.get(number);
                            return List.<Object>of(
                                    id, number, entry.path(), entry.hash(), entry.reason(), entry.megabytesMax(), now);
                        })
                        .toList(),
                "");
    }

    long openJobs() {
        return Sql.of(
                        "SELECT COUNT(*) FROM job WHERE state IN ('WAITING', 'RUNNING') AND kind = ?",
                        UploadedZipJob.KIND)
                .number(session);
    }

    /** Empty for an archive that its request has unpacked. */
    Optional<Job.State> jobState(String id) {
        return Sql.of("SELECT state FROM job WHERE id = ? AND kind = ?", Sql.ascii(id), UploadedZipJob.KIND)
                .first(session, row -> Job.State.valueOf(row.getString("state")));
    }

    List<UploadedZipEntry> entries(String id) {
        return Sql.of(
                        "SELECT path, hash, reason, megabytes_max FROM archive_entry WHERE archive_id = ? ORDER BY number",
                        Sql.ascii(id))
                .list(session, UploadedZipEntry.class);
    }
}
