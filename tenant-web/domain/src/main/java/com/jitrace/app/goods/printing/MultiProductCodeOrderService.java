package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelDesignService;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Orders the codes of several products, all or none. Each gets a batch and a print order of its own, and one approval covers them all. */
@ApplicationScoped
class MultiProductCodeOrderService {
    private static final int NAMED_MAX = 20;

    /** @param printer a partner's party, or "" */
    record LabelChoice(LabelFormat format, LabelDesign design, PartyId printer, String printerName) {}

    /** @param preview SVG, or "" without labels */
    record OrderLine(int line, Product product, int count, String lot, String preview) {}

    /** Rolls back the lines before the refused one. */
    private static final class LineRefused extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient FieldFault fault;

        LineRefused(FieldFault fault) {
            super(fault.code());
            this.fault = fault;
        }
    }

    private final UnitOfWork unitOfWork;
    private final BatchRefGenerator batchRefGenerator;
    private final QuotaReservation reservation;
    private final LabelDesignService labelDesignService;
    private final PrintOrderService printOrderService;
    private final ApprovalService approvalService;
    private final PrintOrderRepository printOrderRepository;

    @Inject
    MultiProductCodeOrderService(
            UnitOfWork unitOfWork,
            BatchRefGenerator batchRefGenerator,
            QuotaReservation reservation,
            LabelDesignService labelDesignService,
            PrintOrderService printOrderService,
            ApprovalService approvalService,
            PrintOrderRepository printOrderRepository) {
        this.unitOfWork = unitOfWork;
        this.batchRefGenerator = batchRefGenerator;
        this.reservation = reservation;
        this.labelDesignService = labelDesignService;
        this.printOrderService = printOrderService;
        this.approvalService = approvalService;
        this.printOrderRepository = printOrderRepository;
    }

    LabelChoice choose(String format, String design, PartyId printer) throws UnreadableTableException {
        return new LabelChoice(
                Stream.of(LabelFormat.values())
                        .filter(one -> one.name().equalsIgnoreCase(format))
                        .findFirst()
                        .orElseThrow(() -> new UnreadableTableException("print.format-unknown")),
                labelDesignService
                        .find(design)
                        .orElseThrow(() -> new UnreadableTableException("labels.design-unknown")),
                printer,
                printOrderService
                        .printerName(printer)
                        .orElseThrow(() -> new UnreadableTableException("print.printer-unknown")));
    }

    /** The outcome's ids are the new batches. */
    SaveResult order(List<OrderLine> lines, Optional<LabelChoice> labels, ImportRun run) {
        Map<String, OrderLine> byBatch = new LinkedHashMap<>();
        while (byBatch.size() < lines.size()) {
            byBatch.putIfAbsent(batchRefGenerator.unusedRef().value(), lines.get(byBatch.size()));
        }
        try {
            return unitOfWork.inTransaction(() -> {
                reservation.alone();
                return run.whole(() -> {
                    byBatch.forEach((ref, line) -> reserve(new BatchRef(ref), line));
                    labels.ifPresent(choice -> orderLabels(byBatch, choice));
                    return new SaveResult.Stored(List.copyOf(byBatch.keySet()), lines.size(), 0, List.of());
                });
            });
        } catch (LineRefused e) {
            return new SaveResult.NotStored(List.of(e.fault));
        }
    }

    private void reserve(BatchRef ref, OrderLine line) {
        if (reservation.reserve(unitOfWork.user(), ref, line.product().id(), line.count())
                instanceof CodeOrderService.NotOrdered not) {
            throw new LineRefused(FieldFault.of("", not.code(), not.argument()).inLine(line.line()));
        }
    }

    private void orderLabels(Map<String, OrderLine> byBatch, LabelChoice labels) {
        CanonicalJson question = CanonicalJson.EMPTY
                .with("batches", List.copyOf(byBatch.keySet()))
                .with(
                        "count",
                        byBatch.values().stream().mapToLong(OrderLine::count).sum())
                .with("format", labels.format().name())
                .with("printer", labels.printerName())
                .with(
                        "products",
                        byBatch.values().stream()
                                .limit(NAMED_MAX)
                                .map(line ->
                                        line.count() + " × " + line.product().name())
                                .collect(Collectors.joining("; ", "", byBatch.size() > NAMED_MAX ? "; …" : "")))
                .with("secret", labels.design().has(LabelDesign.LabelPart.HIDDEN_CODE) ? 1 : 0);
        String approval = approvalService
                .ask(new ApprovalRequestContent(
                        MultiProductPrintApprovalHandler.KIND, String.valueOf(byBatch.size()), question))
                .id();
        Instant now = Instant.ofEpochMilli(unitOfWork.now());
        byBatch.forEach((ref, line) -> printOrderRepository.add(new PrintOrderEntity(
                unitOfWork.newId(),
                new PrintRequest(
                        new BatchRef(ref),
                        0,
                        Optional.empty(),
                        "",
                        labels.format(),
                        Optional.empty(),
                        line.lot(),
                        labels.printer(),
                        ""),
                labels.design(),
                ItemSet.of(new BatchRef(ref), 0, line.count() - 1),
                line.preview(),
                approval,
                now)));
    }
}
