package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelArchive;
import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelDesignService;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.LabelPrintCheck;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Orders labels. They show codes, so another person must approve the order ({@link PrintApprovalHandler}). */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PrintOrderService {
    public record Ordered(String id, String approval, List<LocalisableMessage> warnings) {}

    private final UnitOfWork unitOfWork;
    private final LabelDesignService labelDesignService;
    private final LabelPreviewService labelPreviewService;
    private final CodeStateSorter codeStateSorter;
    private final ApprovalService approvalService;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    PrintOrderService(
            UnitOfWork unitOfWork,
            LabelDesignService labelDesignService,
            LabelPreviewService labelPreviewService,
            CodeStateSorter codeStateSorter,
            ApprovalService approvalService,
            BatchLotAndProductQueries batchLotAndProductQueries,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.unitOfWork = unitOfWork;
        this.labelDesignService = labelDesignService;
        this.labelPreviewService = labelPreviewService;
        this.codeStateSorter = codeStateSorter;
        this.approvalService = approvalService;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    /** The partners to which an order can go. */
    public List<PartnerLookup.Addressee> printers() {
        return unitOfWork.inTransaction(printOrderQueries::printers);
    }

    /** @param party "" for the brand itself */
    Optional<String> printerName(PartyId party) {
        return party.isEmpty()
                ? Optional.of(unitOfWork.user().organisationName())
                : printers().stream()
                        .filter(one -> one.party().equals(party))
                        .map(PartnerLookup.Addressee::name)
                        .findFirst();
    }

    /** Cancelled codes in the range are left out. */
    public PrintOrderStepResult<Ordered> order(PrintRequest request) {
        Optional<LabelDesign> design = labelDesignService.find(request.design());
        Optional<String> printer = printerName(request.printer());
        if (design.isEmpty()) {
            return PrintOrderStepResult.refused("design", "labels.design-unknown");
        }
        if (printer.isEmpty()) {
            return PrintOrderStepResult.refused("printer", "print.printer-unknown");
        }
        if (request.note().length() > PrintRequest.NOTE_CHARACTERS_MAX) {
            return PrintOrderStepResult.refused("note", "print.note-long", PrintRequest.NOTE_CHARACTERS_MAX);
        }
        return switch (labelPreviewService.ofBatch(design.get(), request.ref(), request.lot())) {
            case LabelPrintCheck.Unprintable not -> new PrintOrderStepResult.Refused<>(not.faults());
            case LabelPrintCheck.Printable proof ->
                unitOfWork.inTransaction(() -> store(request, design.get(), proof, printer.get()));
        };
    }

    private PrintOrderStepResult<Ordered> store(
            PrintRequest request, LabelDesign design, LabelPrintCheck.Printable proof, String printer) {
        Optional<CertifiedBatch> found = batchLotAndProductQueries.findBatch(request.ref());
        if (found.isEmpty()) {
            return PrintOrderStepResult.refused("batch", "capture.unknown-batch");
        }
        CertifiedBatch batch = found.get();
        int last = request.last().orElse(batch.count() - 1);
        if (request.first() < 0 || last < request.first() || last >= batch.count()) {
            return PrintOrderStepResult.refused("first", "capture.range");
        }
        ItemSet items = ItemSet.of(batch.ref(), request.first(), last)
                .without(
                        codeStateSorter.having(batch.ref(), new IndexSpan(request.first(), last), ItemState.CANCELLED));
        LabelFormat format = request.format();
        if (items.isEmpty() || items.count() > format.labelsMax) {
            return PrintOrderStepResult.refused("last", "print.count-bad", format.labelsMax);
        }
        if (request.labelsPerFile() < 1
                || request.labelsPerFile() > format.labelsPerFileMax
                || Math.ceilDiv(items.count(), new LabelArchive(proof, format, request.labelsPerFile()).labelsPerFile())
                        > LabelArchive.FILES_MAX) {
            return PrintOrderStepResult.refused(
                    "perFile", "print.per-file-bad", format.labelsPerFileMax, LabelArchive.FILES_MAX);
        }

        String id = unitOfWork.newId();
        CanonicalJson question = CanonicalJson.EMPTY
                .with("count", items.count())
                .with("format", format.name())
                .with("order", id)
                .with("printer", printer)
                .with("repeated", orderedBefore(batch.ref()).and(items).count())
                .with("secret", design.has(LabelDesign.LabelPart.HIDDEN_CODE) ? 1 : 0);
        String approval = approvalService
                .ask(new ApprovalRequestContent(PrintOrder.KIND, batch.ref().value(), question))
                .id();
        printOrderRepository.add(new PrintOrderEntity(
                id, request, design, items, proof.svg(), approval, Instant.ofEpochMilli(unitOfWork.now())));
        return PrintOrderStepResult.done(new Ordered(id, approval, proof.warnings()));
    }

    /** The approver is told of them: a card may repeat a label's code, but two labels with one code look like a copy. */
    private ItemSet orderedBefore(BatchRef ref) {
        return printOrderQueries.notWithdrawn(unitOfWork.user().organisation(), ref).stream()
                .filter(order -> order.state() != PrintOrder.PrintState.DECLINED)
                .map(PrintOrder::items)
                .reduce(ItemSet.NONE, ItemSet::or);
    }
}
