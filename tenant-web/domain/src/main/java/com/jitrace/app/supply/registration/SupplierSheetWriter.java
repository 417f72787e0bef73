package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.goods.recording.PartCommissioner;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
    private final SupplierLotDayRecorder supplierLotDayRecorder;
    private final SupplierSheetBoxes supplierSheetBoxes;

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
            SupplierLotDayRecorder supplierLotDayRecorder,
            SupplierSheetBoxes supplierSheetBoxes) {
        this.supplierSheetBoxes = supplierSheetBoxes;
        this.supplierLotDayRecorder = supplierLotDayRecorder;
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
        // the chain takes the parts of one batch together, so a sheet of several days gets several
        Map<BatchRef, List<PartSheetRow>> batches = new LinkedHashMap<>();
        for (List<PartSheetRow> rows :
                PartCommissioner.portions(plan.added(), PartSheetColumns.ROWS_MAX, PartSheetRow::pieces)) {
            batches.put(supplierSheetCodeIssuer.prepare(plan), rows);
        }
        PartyId brand = organisationDirectory.brandParty(unitOfWork.user().organisation());
        try {
            return unitOfWork.inTransaction(() -> {
                supplierSheetCodeIssuer.lock();
                return run.whole(() -> {
                    List<Long> submissions =
                            new ArrayList<>(deliverAgain(unitOfWork.user(), brand, plan.deliveredAgain()));
                    if (!plan.added().isEmpty()) {
                        submissions.addAll(add(plan, batches, piecesMax));
                    }
                    supplierLotDayRecorder.store(
                            plan.days(),
                            plan.rows().stream()
                                    .map(row -> row.daysOf(plan.target().supplier()))
                                    .toList());
                    long changed = Stream.concat(
                                    Stream.concat(plan.deliveredAgain().stream(), plan.redated().stream()),
                                    plan.certificates().stream().map(AttachmentService.LateCertificate::record))
                            .map(StoredPartRecord::commitment)
                            .distinct()
                            .count();
                    return new SaveResult.Stored(
                            Identifier.values(batches.keySet()), plan.added().size(), (int) changed, submissions);
                });
            });
        } catch (RefusalRollbackException e) {
            MovementRefusal refusal = e.refusals().getFirst();
            return SaveResult.NotStored.of(
                    "", refusal.code(), refusal.arguments().toArray());
        }
    }

    private List<Long> add(SupplierSheetPlan plan, Map<BatchRef, List<PartSheetRow>> batches, long piecesMax) {
        SupplierSheetTarget target = plan.target();
        if (isAnyStored(plan)) {
            throw SupplierSheetCodeIssuer.refused("sheet.meanwhile");
        } else if (!plan.order().isEmpty()
                && sheets.piecesOfOrder(target.supplier(), target.part().id(), plan.order()) + plan.pieces()
                        > piecesMax) {
            throw SupplierSheetCodeIssuer.refused("sheet.over-order", piecesMax);
        }
        List<Long> issues = new ArrayList<>();
        batches.forEach((ref, rows) -> issues.add(addBatch(plan, ref, rows)));
        return issues;
    }

    /** Returns the submission of the batch, without which its records do not count. */
    private long addBatch(SupplierSheetPlan plan, BatchRef ref, List<PartSheetRow> rows) {
        SupplierSheetTarget target = plan.target();
        long issue = supplierSheetCodeIssuer.issue(plan, ref, rows);
        List<PartRecordWriter.Draft> drafts = new ArrayList<>();
        int pieces = 0;
        for (PartSheetRow row : rows) {
            drafts.add(partRecordWriter.entered(
                    row.at(ref, pieces).record(), target.specification(), target.supplier(), plan.enteredBy()));
            pieces += row.pieces();
        }
        partRecordWriter.keep(drafts, issue, true);
        sheets.add(new SupplierSheet(
                ref,
                target.supplier(),
                target.part().id(),
                pieces,
                target.allotment().hasMarks(),
                plan.order(),
                unitOfWork.user().displayName(),
                unitOfWork.now(),
                issue,
                false));
        if (!plan.order().isEmpty()) {
            eventPublisher.publish(new SupplierSheetReceivedEvent(ref.value(), target.supplierName(), plan.order()));
        }
        return issue;
    }

    /** Whether any part that the plan adds has been stored since it was made. */
    private boolean isAnyStored(SupplierSheetPlan plan) {
        Map<SupplierSheetRecordReader.Key, List<StoredPartRecord>> known =
                supplierSheetRecordReader.known(plan.target(), plan.added());
        return plan.added().stream().map(SupplierSheetRecordReader.Key::of).anyMatch(known::containsKey);
    }

    /** Puts parts that were sent back on their way to the gate again; their supplier has recorded no receipt. Returns the submissions. */
    private List<Long> deliverAgain(SignedInUser who, PartyId brandParty, List<StoredPartRecord> sentBack) {
        List<StoredPartRecord> boxes =
                sentBack.stream().filter(supplierSheetBoxes::isSentBack).toList();
        List<List<BatchItems>> loose = ItemListJoiner.portions(ItemListJoiner.joined(sentBack.stream()
                .filter(one -> !boxes.contains(one))
                .flatMap(one -> supplierSheetRecordReader.sentBack(one).stream())));
        return Stream.concat(
                        boxes.stream().map(box -> EventGoods.unit(SupplierSheetBoxes.unitOf(box))),
                        loose.stream().map(EventGoods.Loose::new))
                .map(goods -> outbox.add(
                        who.organisation(),
                        brandParty,
                        AuthorisableAct.SHIP.written(),
                        who,
                        List.of(new ShipStatement(
                                goods, brandParty.value(), Optional.of(brandParty.value()), EventDetails.none()))))
                .toList();
    }
}
