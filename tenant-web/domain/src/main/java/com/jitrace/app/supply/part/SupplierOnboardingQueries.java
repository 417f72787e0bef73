package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.AuthorisedAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Says which of its first steps the signed-in supplier has taken. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class SupplierOnboardingQueries {
    /** @param makesParts false for a supplier without a grant, or one that only ships a brand's goods */
    public record SupplierProgress(boolean makesParts, boolean hasDrawn, boolean hasRegistered, boolean hasShipped) {}

    private final UnitOfWork unitOfWork;
    private final SupplierPartService supplierPartService;

    private final OutboxRepository outboxRepository;

    @Inject
    SupplierOnboardingQueries(
            UnitOfWork unitOfWork, SupplierPartService supplierPartService, OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.supplierPartService = supplierPartService;

        this.outboxRepository = outboxRepository;
    }

    public SupplierProgress read() {
        if (unitOfWork.inTransaction(() -> outboxRepository.hasAny(AuthorisedAct.SHIP.written()))) {
            return new SupplierProgress(true, true, true, true);
        }
        return new SupplierProgress(
                supplierPartService.offers().stream()
                        .anyMatch(offer -> offer.sources().isEmpty()),
                !supplierPartService.drawn().isEmpty(),
                unitOfWork.inTransaction(() -> outboxRepository.hasAny(AuthorisedAct.COMMISSION.written())),
                false);
    }
}
