package com.jitrace.app.supply.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;

/** Attaches files to items, lots and heats, and withdraws them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER})
public class AttachmentService {
    private final UnitOfWork unitOfWork;
    private final AttachmentAccess access;
    private final AttachmentPlanner planner;
    private final AttachmentWriter writer;
    private final AttachmentRepository attachmentRepository;

    @Inject
    AttachmentService(
            UnitOfWork unitOfWork,
            AttachmentAccess access,
            AttachmentPlanner planner,
            AttachmentWriter writer,
            AttachmentRepository attachmentRepository) {
        this.unitOfWork = unitOfWork;
        this.access = access;
        this.planner = planner;
        this.writer = writer;
        this.attachmentRepository = attachmentRepository;
    }

    /**
     * Repeatable.
     *
     * @param party a supplier's own party for the brand, or ""
     */
    public SaveResult attach(PartyId party, AttachmentRequest request) {
        return access.find(party)
                .map(scope -> planner.plan(scope, List.of(request)))
                .map(plan -> plan.faults().isEmpty() ? writer.write(plan) : new SaveResult.NotStored(plan.faults()))
                .orElseGet(() -> SaveResult.NotStored.of("party", "attachment.no-brand"));
    }

    /** A certificate for the parts of a record. */
    public record LateCertificate(StoredPartRecord record, String file, String name) {}

    /** The caller has found the records in the brand's own database, and knows that they lack these files. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public SaveResult attachCertificates(List<LateCertificate> certificates) {
        AttachmentPlan plan = planner.planCertificates(access.find(PartyId.NONE).orElseThrow(), certificates);
        return plan.faults().isEmpty() ? writer.write(plan) : new SaveResult.NotStored(plan.faults());
    }

    /** The file counts no more, and stays in the list. Only the brand may, so that a supplier cannot take back what parts were accepted with. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public boolean withdraw(String id) {
        return unitOfWork.inTransaction(() -> attachmentRepository.withdraw(id, unitOfWork.now()));
    }

    @Produces
    static FeatureUsageProbe useOfAttachment() {
        return AttachmentRepository.featureUse();
    }
}
