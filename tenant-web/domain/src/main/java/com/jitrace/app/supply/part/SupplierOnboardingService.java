package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Says which of its first steps the signed-in supplier has taken. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class SupplierOnboardingService {
    /** @param makesParts false for a supplier without a grant, or one that only ships a brand's goods */
    public record SupplierProgress(boolean makesParts, boolean hasDrawn, boolean hasRegistered, boolean hasShipped) {}

    private final UnitOfWork unitOfWork;
    private final SupplierPartNumberService supplierPartNumberService;

    private final OutboxRepository outboxRepository;

    @Inject
    SupplierOnboardingService(
            UnitOfWork unitOfWork,
            SupplierPartNumberService supplierPartNumberService,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.supplierPartNumberService = supplierPartNumberService;

        this.outboxRepository = outboxRepository;
    }

    public SupplierProgress read() {
        if (unitOfWork.inTransaction(() -> outboxRepository.hasAny(AuthorisableAct.SHIP.written()))) {
            return new SupplierProgress(true, true, true, true);
        }
        return new SupplierProgress(
                supplierPartNumberService.offers().stream()
                        .anyMatch(offer -> offer.sources().isEmpty()),
                !supplierPartNumberService.drawn().isEmpty(),
                unitOfWork.inTransaction(() -> outboxRepository.hasAny(AuthorisableAct.COMMISSION.written())),
                false);
    }
}
