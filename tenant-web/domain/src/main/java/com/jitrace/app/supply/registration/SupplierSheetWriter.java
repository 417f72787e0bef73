package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Stores a supplier's sheet in one transaction. Its parts go to the chain once their batch is there, by {@link SupplierSheetListener}. */
@ApplicationScoped
class SupplierSheetWriter {
    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final SupplierSheetPartRepository supplierSheetPartRepository;
    private final SupplierSheetCodeIssuer supplierSheetCodeIssuer;
    private final SupplierSheetRepository sheets;
    private final EventPublisher eventPublisher;

    @Inject
    SupplierSheetWriter(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            SupplierSheetPartRepository supplierSheetPartRepository,
            SupplierSheetCodeIssuer supplierSheetCodeIssuer,
            SupplierSheetRepository sheets,
            EventPublisher eventPublisher) {
        this.organisationDirectory = organisationDirectory;
        this.supplierSheetPartRepository = supplierSheetPartRepository;
        this.unitOfWork = unitOfWork;
        this.supplierSheetCodeIssuer = supplierSheetCodeIssuer;
        this.sheets = sheets;
        this.eventPublisher = eventPublisher;
    }

    /** @param piecesMax of all sheets of the plan's order, if it has one */
    SaveResult write(SupplierSheetPlan plan, long piecesMax, ImportRun run) {
        String ref = supplierSheetCodeIssuer.prepare(plan);
        String brand = organisationDirectory.brandParty(unitOfWork.user().organisation());
        try {
            return unitOfWork.inTransaction(() -> {
                supplierSheetCodeIssuer.lock();
                return run.whole(() -> {
                    List<Long> submissions = new ArrayList<>(
                            supplierSheetPartRepository.deliverAgain(unitOfWork.user(), brand, plan.deliveredAgain()));
                    if (!plan.added().isEmpty()) {
                        submissions.add(add(plan, ref, piecesMax));
                    }
                    long changed = Stream.concat(
                                    plan.deliveredAgain().stream(),
                                    plan.certificates().stream().map(SupplierSheetPlan.LateCertificate::stored))
                            .map(StoredPartRecord::commitment)
                            .distinct()
                            .count();
                    return new SaveResult.Stored(
                            plan.added().isEmpty() ? List.of() : List.of(ref),
                            plan.added().size(),
                            (int) changed,
                            submissions);
                });
            });
        } catch (RefusalRollbackException e) {
            MovementRefusal refusal = e.refusals().getFirst();
            return SaveResult.NotStored.of(
                    "", refusal.code(), refusal.arguments().toArray());
        }
    }

    private long add(SupplierSheetPlan plan, String ref, long piecesMax) {
        SupplierSheetTarget target = plan.target();
        if (supplierSheetPartRepository.hasAny(plan)) {
            throw SupplierSheetCodeIssuer.refused("sheet.meanwhile");
        } else if (!plan.order().isEmpty()
                && sheets.piecesOfOrder(target.supplier(), target.part().id(), plan.order()) + plan.pieces()
                        > piecesMax) {
            throw SupplierSheetCodeIssuer.refused("sheet.over-order", piecesMax);
        }
        long issue = supplierSheetCodeIssuer.issue(plan, ref);
        supplierSheetPartRepository.add(plan, ref, issue);
        sheets.add(new SupplierSheet(
                ref,
                target.supplier(),
                target.part().id(),
                plan.pieces(),
                target.allotment().hasMarks(),
                plan.order(),
                unitOfWork.user().displayName(),
                unitOfWork.now(),
                issue,
                false));
        if (!plan.order().isEmpty()) {
            eventPublisher.publish(new SupplierSheetReceivedEvent(ref, target.supplierName(), plan.order()));
        }
        return issue;
    }
}
