package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Tells people that the installation was restored. */
@ApplicationScoped
public class ReadingRestores {
    static final Duration ANNOUNCED_FOR = Duration.ofDays(7);

    /**
     * Times are milliseconds since 1970.
     *
     * @param compared whether a newer chain was read
     * @param adopted whether its blocks were taken over
     */
    public record Restore(long restoredAt, long backupAt, boolean compared, boolean adopted, boolean reviewed) {}

    private final UnitOfWork unitOfWork;

    @Inject
    ReadingRestores(UnitOfWork unitOfWork) {
        this.unitOfWork = unitOfWork;
    }

    /** Those that the user's organisation has not reviewed, newest first; without any, the last one. */
    public List<Restore> current() {
        return unitOfWork.readDatabaseOf(
                unitOfWork.user().organisation(),
                session -> Sql.of(
                                "SELECT restored_at, backup_at, compared, reviewed_at, adopted FROM restore_review WHERE reviewed_at = 0 OR restored_at = (SELECT MAX(restored_at) FROM restore_review) ORDER BY restored_at DESC")
                        .list(
                                session,
                                row -> new Restore(
                                        row.getLong(1),
                                        row.getLong(2),
                                        row.getBoolean(3),
                                        row.getBoolean(5),
                                        row.getLong(4) > 0)));
    }

    /** For visitors, because a suspended person gets the same answer as a wrong password. */
    public boolean wasRecent() {
        return unitOfWork.inControlDatabase(Sql.of(
                        "SELECT COUNT(*) FROM last_restore WHERE restored_at > ?",
                        unitOfWork.now() - ANNOUNCED_FOR.toMillis())::number)
                > 0;
    }
}
