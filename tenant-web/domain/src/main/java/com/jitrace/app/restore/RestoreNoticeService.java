package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Tells people that the installation was restored. */
@ApplicationScoped
public class RestoreNoticeService {
    static final Duration ANNOUNCED_FOR = Duration.ofDays(7);

    /**
     * Times are milliseconds since 1970.
     *
     * @param compared whether a newer chain was read
     * @param adopted whether its blocks were taken over
     * @param stopsKnownUntil up to when holds, marks and recalls were brought back; 0 if they were not
     */
    public record Restore(
            long restoredAt,
            long backupAt,
            boolean compared,
            boolean adopted,
            boolean reviewed,
            long stopsKnownUntil) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final RestoreRepository restoreRepository;

    @Inject
    RestoreNoticeService(UnitOfWork unitOfWork, Databases databases, RestoreRepository restoreRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.restoreRepository = restoreRepository;
    }

    /** Those that the user's organisation has not reviewed, newest first; without any, the last one. */
    public List<Restore> current() {
        return unitOfWork.readOnly(restoreRepository::currentRestores);
    }

    /** For visitors, because a suspended person gets the same answer as a wrong password. */
    public boolean wasRecent() {
        return databases.inControlTransaction(
                () -> restoreRepository.wasRestoredSince(unitOfWork.now() - ANNOUNCED_FOR.toMillis()));
    }
}
