package com.jitrace.app.consumer.service;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a brand choose the partners that may write service books. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class WorkshopAppointmentService {
    /** @param authorised whether it has an authorisation in force, without which it cannot write */
    public record WorkshopChoice(PartyId party, String name, boolean appointed, boolean authorised) {}

    private final UnitOfWork unitOfWork;
    private final WorkshopRepository workshopRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    WorkshopAppointmentService(
            UnitOfWork unitOfWork, WorkshopRepository workshopRepository, PartnershipRepository partnershipRepository) {
        this.unitOfWork = unitOfWork;
        this.workshopRepository = workshopRepository;
        this.partnershipRepository = partnershipRepository;
    }

    /** Every partner of the brand. */
    public List<WorkshopChoice> all() {
        return unitOfWork.inTransaction(() -> workshopRepository.choices(unitOfWork.now()));
    }

    public Optional<AfterSalesRefusal> appoint(PartyId party) {
        return change(party, workshopRepository::appoint);
    }

    /** What the workshop has written stays. */
    public Optional<AfterSalesRefusal> dismiss(PartyId party) {
        return change(party, workshopRepository::dismiss);
    }

    private Optional<AfterSalesRefusal> change(PartyId party, Consumer<PartyId> change) {
        return unitOfWork.inTransaction(() -> {
            List<PartyId> known = partnershipRepository.matchingIds(party);
            known.forEach(change);
            return known.isEmpty() ? Optional.of(AfterSalesRefusal.PARTNER) : Optional.empty();
        });
    }
}
