package com.jitrace.app.supply.consent;

import com.jitrace.app.goods.supplied.StandInPairingRepository;
import com.jitrace.app.goods.supplied.SupplyLinksChangedEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.consent.SupplyConsent.SupplyConsentState;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Consumer;

/** Carries out a maker's decision on a consent, in a transaction on its database. */
@ApplicationScoped
class SupplyConsentDecisionService {
    private final UnitOfWork unitOfWork;
    private final SupplyConsentRepository consents;
    private final StandInPairingRepository standInPairingRepository;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;

    @Inject
    SupplyConsentDecisionService(
            UnitOfWork unitOfWork,
            SupplyConsentRepository consents,
            StandInPairingRepository standInPairingRepository,
            EventPublisher eventPublisher,
            SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.consents = consents;
        this.standInPairingRepository = standInPairingRepository;
        this.eventPublisher = eventPublisher;
        this.log = log;
    }

    ApprovalHandler.Execution allow(ApprovalRequest request) {
        return execute(
                request,
                consent -> change(
                        consent, SupplyConsentState.ALLOWED, SecurityEvent.Kind.SUPPLY_ALLOWED, request.subject()));
    }

    ApprovalHandler.Execution voidSupply(ApprovalRequest request) {
        return execute(request, consent -> {
            for (BatchRef ref : standInPairingRepository.standingBatches(consent.getParty(), consent.getProductId())) {
                standInPairingRepository.voidAll(consent.getParty(), ref, unitOfWork.now());
                eventPublisher.publish(new SupplyLinksChangedEvent(unitOfWork.newId(), ref.value()));
            }
            change(consent, SupplyConsentState.VOIDED, SecurityEvent.Kind.SUPPLY_VOIDED, request.subject());
        });
    }

    /** Also withdraws a request to allow the supply; one to void it goes on waiting. */
    void end(String id, String summary, boolean awaitsVoiding) {
        SupplyConsent consent = consents.lock(id).orElseThrow();
        String request = awaitsVoiding ? consent.getApproval() : "";
        if (!consent.getState().hasEnded()) {
            change(consent, SupplyConsentState.ENDED, SecurityEvent.Kind.SUPPLY_ENDED, summary);
        }
        consent.await(request);
    }

    private ApprovalHandler.Execution execute(ApprovalRequest request, Consumer<SupplyConsent> decision) {
        SupplyConsent consent = consents.lock(request.content().text(SupplyConsentService.CONSENT))
                .orElseThrow();
        if (!consent.getApproval().equals(request.id())) {
            return new ApprovalHandler.Hindered("supply.consent-overtaken", List.of());
        }
        decision.accept(consent);
        return new ApprovalHandler.Executed("supply-consent:" + consent.getId());
    }

    private void change(SupplyConsent consent, SupplyConsentState next, SecurityEvent.Kind kind, String summary) {
        consent.change(next, unitOfWork.now());
        log.recordInTransaction(unitOfWork.user(), kind, summary);
        eventPublisher.publish(new SupplyConsentChangedEvent(
                unitOfWork.newId(), consent.getId(), consent.getParty().value(), next, summary));
    }
}
