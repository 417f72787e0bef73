package com.jitrace.app.goods.arrival;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets a brand say what it knows of deliveries. Nothing reaches the chain, because nobody may sign a receipt for a partner. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class DeliveryConfirmationService {
    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final PartnershipRepository partnershipRepository;
    private final DeliveryConfirmationRepository deliveryConfirmationRepository;

    @Inject
    DeliveryConfirmationService(
            UnitOfWork unitOfWork,
            EventPublisher eventPublisher,
            SecurityLog log,
            PartnershipRepository partnershipRepository,
            DeliveryConfirmationRepository deliveryConfirmationRepository) {
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.partnershipRepository = partnershipRepository;
        this.deliveryConfirmationRepository = deliveryConfirmationRepository;
    }

    /**
     * Confirms all that is on its way to a partner, and returns the number of items; empty if it is no partner.
     *
     * @param batch only this one, or "" for all
     */
    public Optional<Long> confirm(PartyId party, BatchRef batch) {

        return unitOfWork.inTransaction(() -> partnershipRepository.name(party).map(name -> {
            long items = deliveryConfirmationRepository.itemsOnTheWay(party, batch);
            if (items > 0) {
                deliveryConfirmationRepository.confirm(party, batch, unitOfWork.now());
                eventPublisher.publish(new DeliveriesConfirmedEvent(unitOfWork.newId(), party.value()));
                log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.DELIVERY_CONFIRMED, name + ": " + items);
            }
            return items;
        }));
    }

    /** Says that a partner has stopped recording receipts, or takes that back; false if it is no partner. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean setSilent(PartyId party, boolean silent) {
        return unitOfWork.inTransaction(() -> {
            if (partnershipRepository.name(party).isEmpty()) {
                return false;
            }
            partnershipRepository.setSilent(party, silent);
            eventPublisher.publish(new DeliveriesConfirmedEvent(unitOfWork.newId(), party.value()));
            return true;
        });
    }
}
