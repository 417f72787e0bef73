package com.jitrace.app.restore;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets an administrator see what a restore lost, and confirm or end what it suspended. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class RestoreReviewService {
    public static final int LOST_ROWS_MAX = 1_000;
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final RestoreNoticeService restoreNoticeService;
    private final ApiKeyService apiKeyService;
    private final SuspendedAccessRepository suspendedAccessRepository;
    private final RestoreRepository restoreRepository;

    @Inject
    RestoreReviewService(
            UnitOfWork unitOfWork,
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            RestoreNoticeService restoreNoticeService,
            ApiKeyService apiKeyService,
            SuspendedAccessRepository suspendedAccessRepository,
            RestoreRepository restoreRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.restoreNoticeService = restoreNoticeService;
        this.apiKeyService = apiKeyService;
        this.suspendedAccessRepository = suspendedAccessRepository;
        this.restoreRepository = restoreRepository;
    }

    /** Refused repetitions first. */
    public List<RecordLostInRestore> lost() {
        teamService.leader();
        List<RestoreNoticeService.Restore> current = restoreNoticeService.current();
        return current.isEmpty()
                ? List.of()
                : unitOfWork.inTransaction(
                        () -> restoreRepository.lostSince(current.getLast().restoredAt(), LOST_ROWS_MAX));
    }

    public List<SuspendedAccess> suspended() {
        OrganisationId own = teamService.leader().organisation();
        return Stream.of(SuspendedAccessKind.values())
                .flatMap(kind -> inDatabaseOf(kind, () -> suspendedAccessRepository.list(kind, own)).stream())
                .toList();
    }

    /** False when nothing with this id waits. */
    public boolean confirm(String id) {
        return confirmEach(withId(id));
    }

    public boolean confirmAll() {
        return confirmEach(suspended());
    }

    private boolean confirmEach(List<SuspendedAccess> chosen) {
        RequestOrigin.requireRecentFactor();
        SignedInUser admin = unitOfWork.user();
        for (SuspendedAccess one : chosen) {
            inDatabaseOf(one.kind(), () -> {
                suspendedAccessRepository.confirm(one.kind(), admin.organisation(), one.id());
                return true;
            });
            log.record(admin, SecurityEvent.Kind.RESTORE_CONFIRMED, one.name());
        }
        return !chosen.isEmpty();
    }

    /** False when nothing with this id waits. */
    public boolean end(String id) {
        List<SuspendedAccess> chosen = withId(id);
        SignedInUser admin = unitOfWork.user();
        for (SuspendedAccess one : chosen) {
            // their own use cases also end what a person or a key has set up
            if ((one.kind() == SuspendedAccessKind.PERSON && teamService.disable(id) instanceof TeamService.NotDone)
                    || (one.kind() == SuspendedAccessKind.KEY && !apiKeyService.revokeAny(id))) {
                return false;
            }
            inDatabaseOf(one.kind(), () -> {
                suspendedAccessRepository.end(one.kind(), admin.organisation(), one.id());
                return true;
            });
            log.record(admin, SecurityEvent.Kind.RESTORE_ENDED, one.name());
        }
        return !chosen.isEmpty();
    }

    /** Takes the task off the home page; false while something is suspended. */
    public boolean close() {
        if (!suspended().isEmpty()) {
            return false;
        }
        return unitOfWork.inTransaction(() -> {
            if (restoreRepository.lockOpenReviews()) {
                restoreRepository.closeReviews(unitOfWork.now());
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.RESTORE_REVIEWED, "");
            }
            return true;
        });
    }

    private List<SuspendedAccess> withId(String id) {
        return suspended().stream().filter(one -> one.id().equals(id)).toList();
    }

    private <T> T inDatabaseOf(SuspendedAccessKind kind, Supplier<T> work) {
        return kind.isInControlDatabase() ? databases.inControlTransaction(work) : unitOfWork.inTransaction(work);
    }
}
