package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.firstlabel.FirstLabelStatus.Next;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.printing.PrintOrderService;
import com.jitrace.app.goods.printing.PrintOrderStepResult;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.SoleApprovalService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Orders, prints and releases the first labels. A step that is not the next one changes nothing, so a repeated request is harmless. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class FirstLabelService {
    private static final String NOT_NEXT = "guide.not-next";

    private final UnitOfWork unitOfWork;
    private final FirstLabelProgressService firstLabelProgressService;
    private final CodeOrderService codeOrderService;
    private final PrintOrderService printOrderService;
    private final SoleApprovalService soleApprovalService;
    private final MovementService movementService;
    private final FirstLabelRepository firstLabelRepository;

    @Inject
    FirstLabelService(
            UnitOfWork unitOfWork,
            FirstLabelProgressService firstLabelProgressService,
            CodeOrderService codeOrderService,
            PrintOrderService printOrderService,
            SoleApprovalService soleApprovalService,
            MovementService movementService,
            FirstLabelRepository firstLabelRepository) {
        this.unitOfWork = unitOfWork;
        this.firstLabelProgressService = firstLabelProgressService;
        this.codeOrderService = codeOrderService;
        this.printOrderService = printOrderService;
        this.soleApprovalService = soleApprovalService;
        this.movementService = movementService;
        this.firstLabelRepository = firstLabelRepository;
    }

    /** Returns the faults. */
    public List<FieldFault> orderCodes(int count) {
        FirstLabelStatus now = firstLabelProgressService.read();
        if (!now.isReadyFor(Next.CODES)) {
            return List.of(FieldFault.of("", NOT_NEXT));
        }
        if (count < 1 || count > SoleApprovalService.LABELS_MAX) {
            return List.of(FieldFault.of("count", "guide.count-bad", SoleApprovalService.LABELS_MAX));
        }
        return switch (codeOrderService.order(now.productId(), count)) {
            case CodeOrderService.NotOrdered not -> List.of(FieldFault.of("count", not.code(), not.argument()));
            case CodeOrderService.Ordered ordered -> {
                unitOfWork.inTransaction(() ->
                        firstLabelRepository.store(new FirstLabelProgress(now.productId(), ordered.ref(), "", 0)));
                yield List.of();
            }
        };
    }

    /** Orders a PDF in the standard design, and approves it if this person can do so at once. Returns the faults. */
    public List<FieldFault> orderLabels() {
        FirstLabelStatus now = firstLabelProgressService.read();
        if (!now.isReadyFor(Next.LABELS)) {
            return List.of(FieldFault.of("", NOT_NEXT));
        }
        return switch (printOrderService.order(new PrintRequest(
                now.ref(), 0, Optional.empty(), "", LabelFormat.PDF, Optional.empty(), "", PartyId.NONE, ""))) {
            case PrintOrderStepResult.Refused<PrintOrderService.Ordered> refused -> refused.faults();
            case PrintOrderStepResult.Unknown<PrintOrderService.Ordered> unknown ->
                List.of(FieldFault.of("", "print.unknown"));
            case PrintOrderStepResult.Done<PrintOrderService.Ordered>(PrintOrderService.Ordered ordered) -> {
                unitOfWork.inTransaction(() -> firstLabelRepository.store(
                        new FirstLabelProgress(now.productId(), now.ref(), ordered.id(), 0)));
                yield soleApprovalService.isSignInFresh() && soleApprovalService.labelsLeft() >= now.count()
                        ? approve(ordered)
                        : List.of();
            }
        };
    }

    private List<FieldFault> approve(PrintOrderService.Ordered ordered) {
        return soleApprovalService
                .approve(ordered.approval(), "")
                .map(not -> FieldFault.of("", not.code(), not.arguments().toArray()))
                .stream()
                .toList();
    }

    /** Empty unless the release is the next step, and the labels are approved. */
    public Optional<RecordingResult> release() {
        FirstLabelStatus now = firstLabelProgressService.read();
        if (!now.isReadyFor(Next.RELEASE)) {
            return Optional.empty();
        }
        RecordingResult recorded = movementService.record(
                new ReleaseRangeCommand(new GoodsSelection.Range(now.ref(), 0, now.count() - 1), Optional.empty()));
        if (recorded instanceof RecordingResult.Waiting waiting) {
            unitOfWork.inTransaction(() -> firstLabelRepository.store(new FirstLabelProgress(
                    now.productId(),
                    now.ref(),
                    now.printId(),
                    waiting.outboxIds().getFirst())));
        }
        return Optional.of(recorded);
    }
}
