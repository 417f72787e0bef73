package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.SupplierLotRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a supplier's sheet in one transaction. Its parts go to the chain once their batch is there, by {@link SupplierSheetListener}. */
@ApplicationScoped
class SupplierSheetWriter {
    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final SupplierSheetRecordReader supplierSheetRecordReader;
    private final PartRecordWriter partRecordWriter;
    private final Outbox outbox;
    private final SupplierSheetCodeIssuer supplierSheetCodeIssuer;
    private final SupplierSheetRepository sheets;
    private final EventPublisher eventPublisher;
    private final SupplierLotRepository supplierLotRepository;

    @Inject
    SupplierSheetWriter(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            SupplierSheetRecordReader supplierSheetRecordReader,
            PartRecordWriter partRecordWriter,
            Outbox outbox,
            SupplierSheetCodeIssuer supplierSheetCodeIssuer,
            SupplierSheetRepository sheets,
            EventPublisher eventPublisher,
            SupplierLotRepository supplierLotRepository) {
        this.supplierLotRepository = supplierLotRepository;
        this.organisationDirectory = organisationDirectory;
        this.supplierSheetRecordReader = supplierSheetRecordReader;
        this.partRecordWriter = partRecordWriter;
        this.outbox = outbox;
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
                    List<Long> submissions =
                            new ArrayList<>(deliverAgain(unitOfWork.user(), brand, plan.deliveredAgain()));
                    if (!plan.added().isEmpty()) {
                        submissions.add(add(plan, ref, piecesMax));
                    }
                    supplierLotRepository.store(
                            plan.target().supplier(), plan.target().part().id(), plan.lotDays());
                    long changed = Stream.concat(
                                    Stream.concat(plan.deliveredAgain().stream(), plan.redated().stream()),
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
        if (isAnyStored(plan)) {
            throw SupplierSheetCodeIssuer.refused("sheet.meanwhile");
        } else if (!plan.order().isEmpty()
                && sheets.piecesOfOrder(target.supplier(), target.part().id(), plan.order()) + plan.pieces()
                        > piecesMax) {
            throw SupplierSheetCodeIssuer.refused("sheet.over-order", piecesMax);
        }
        long issue = supplierSheetCodeIssuer.issue(plan, ref);
        addRecords(plan, ref, issue);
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

    /** Whether any part that the plan adds has been stored since it was made. */
    private boolean isAnyStored(SupplierSheetPlan plan) {
        Map<SupplierSheetRow.Key, StoredPartRecord> known =
                supplierSheetRecordReader.known(plan.target(), plan.added());
        return plan.added().stream().map(SupplierSheetRow::key).anyMatch(known::containsKey);
    }

    /** @param issue the submission of the batch, without which the records do not count */
    private void addRecords(SupplierSheetPlan plan, String ref, long issue) {
        List<PartRecordWriter.Draft> drafts = new ArrayList<>();
        int first = 0;
        for (SupplierSheetRow row : plan.added()) {
            drafts.add(partRecordWriter.entered(
                    row.record().about(ref, first, first + row.pieces() - 1),
                    plan.target().specification(),
                    plan.target().supplier(),
                    plan.enteredBy()));
            first += row.pieces();
        }
        partRecordWriter.keep(drafts, issue, true);
    }

    /** Puts parts that were sent back on their way to the gate again; their supplier has recorded no receipt. Returns the submissions. */
    private List<Long> deliverAgain(SignedInUser who, String brandParty, List<StoredPartRecord> sentBack) {
        return ItemListJoiner.portions(ItemListJoiner.joined(
                        sentBack.stream().flatMap(one -> supplierSheetRecordReader.sentBack(one).stream())))
                .stream()
                .map(some -> outbox.add(
                        who.organisation(),
                        brandParty,
                        AuthorisableAct.SHIP.written(),
                        who,
                        List.of(new ShipStatement(
                                new EventGoods.Loose(some), brandParty, Optional.of(brandParty), EventDetails.none()))))
                .toList();
    }
}
