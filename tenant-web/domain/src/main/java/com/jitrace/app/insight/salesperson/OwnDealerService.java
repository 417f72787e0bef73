package com.jitrace.app.insight.salesperson;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.DealerAssignments;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** All that a salesperson reads. Each method asks {@link DealerAssignments} again, and takes no dealer from its caller. */
@ApplicationScoped
@Allowed(Role.SALESPERSON)
public class OwnDealerService {
    private final UnitOfWork unitOfWork;
    private final DealerAssignments dealerAssignments;
    private final AlertRepository alertRepository;

    @Inject
    OwnDealerService(UnitOfWork unitOfWork, DealerAssignments dealerAssignments, AlertRepository alertRepository) {
        this.unitOfWork = unitOfWork;
        this.dealerAssignments = dealerAssignments;
        this.alertRepository = alertRepository;
    }

    /** By name. */
    public List<PartnerDirectoryEntry> dealers() {
        return PartnerDirectory.sorted(dealerAssignments.dealersOf(unitOfWork.user()), PartnerDirectoryEntry::name);
    }

    /** The open ones, strongest first. */
    public List<DealerAlert> alerts(Texts texts) {
        List<String> parties = dealerAssignments.dealersOf(unitOfWork.user()).stream()
                .map(PartnerDirectoryEntry::party)
                .toList();
        return unitOfWork.readOnly(() -> alertRepository.openOfPartners(parties)).stream()
                .map(alert -> DealerAlert.of(alert, texts))
                .toList();
    }
}
