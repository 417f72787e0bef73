package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets a partner's EPCIS events have the codes of its goods. A shipment on paper would then export codes, so a second administrator approves. */
@ApplicationScoped
public class PartnerCodeAccessService implements ApprovalHandler {

    private final UnitOfWork unitOfWork;
    private final ApprovalService approvalService;
    private final SecurityLog log;
    private final PartnershipRepository partnershipRepository;

    @Inject
    PartnerCodeAccessService(
            UnitOfWork unitOfWork,
            ApprovalService approvalService,
            SecurityLog log,
            PartnershipRepository partnershipRepository) {
        this.unitOfWork = unitOfWork;
        this.approvalService = approvalService;
        this.log = log;
        this.partnershipRepository = partnershipRepository;
    }

    /** Returns the id of the request; empty when the brand has no such partner. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<String> ask(PartyId party) {
        return unitOfWork.inTransaction(() -> partnershipRepository
                .name(party)
                .map(name -> approvalService
                        .ask(new ApprovalRequestContent(kind(), name, CanonicalJson.EMPTY.with("party", party.value())))
                        .id()));
    }

    /** False when the brand has no such partner. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean stop(PartyId party) {
        return unitOfWork.inTransaction(() -> set(unitOfWork.user(), party, false));
    }

    private boolean set(SignedInUser who, PartyId party, boolean reads) {

        Optional<String> name = partnershipRepository.name(party);
        if (name.isPresent()) {
            partnershipRepository.setReadsCodes(List.of(party), reads);
            log.recordInTransaction(
                    who,
                    reads ? SecurityEvent.Kind.CODE_ACCESS_GIVEN : SecurityEvent.Kind.CODE_ACCESS_ENDED,
                    name.get());
        }
        return name.isPresent();
    }

    @Override
    public String kind() {
        return "partner.codes";
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        PartyId party = new PartyId(request.content().text("party"));
        set(decider, party, true);
        return new Executed("partner:" + party);
    }
}
