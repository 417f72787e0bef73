package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.recall.RecallQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Tells a brand how many owners its recall has reached, but not who they are. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RecallOwnersReachedService {
    private final UnitOfWork unitOfWork;
    private final OwnerInboxRepository ownerInboxRepository;
    private final RecallQueries recallQueries;

    @Inject
    RecallOwnersReachedService(
            UnitOfWork unitOfWork, OwnerInboxRepository ownerInboxRepository, RecallQueries recallQueries) {
        this.unitOfWork = unitOfWork;
        this.ownerInboxRepository = ownerInboxRepository;
        this.recallQueries = recallQueries;
    }

    /** Empty unless the recall is in force. */
    public Optional<RecallOwnerCounts> count(long recall) {
        return unitOfWork.inTransaction(
                () -> recallQueries.coverageOf(recall).map(coverage -> ownerInboxRepository.reach(coverage)));
    }
}
